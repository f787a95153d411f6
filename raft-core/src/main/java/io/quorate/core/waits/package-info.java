// SPDX-License-Identifier: Apache-2.0
/**
 * The rules by which {@code WaitCheck} decides when to replace a slow leader. They only keep times,
 * and safety does not depend on them. May use {@code core.api}.
 */
@NullMarked
package io.quorate.core.waits;

import org.jspecify.annotations.NullMarked;
