// SPDX-License-Identifier: Apache-2.0
/**
 * Puts the answers of all servers together, and corrects their findings. May use {@code console}.
 */
@NullMarked
package io.quorate.cli.status;

import org.jspecify.annotations.NullMarked;
