// SPDX-License-Identifier: Apache-2.0
/**
 * The digests and the log of a typed service. Runs on the caller's thread, and may use
 * {@code format}.
 */
@NullMarked
package io.quorate.json.format.typed;

import org.jspecify.annotations.NullMarked;
