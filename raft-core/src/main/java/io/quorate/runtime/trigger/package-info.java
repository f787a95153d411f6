// SPDX-License-Identifier: Apache-2.0
/**
 * Decides when the next snapshot is due. Runs on the thread {@code apply}. May use {@code worker}.
 */
@NullMarked
package io.quorate.runtime.trigger;

import org.jspecify.annotations.NullMarked;
