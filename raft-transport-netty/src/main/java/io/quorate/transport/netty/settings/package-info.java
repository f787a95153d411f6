// SPDX-License-Identifier: Apache-2.0
/**
 * The values that the builders collect, and the checks of addresses.
 *
 * <p>Immutable after the build, so any thread may read them. May use {@code codec}.
 */
@NullMarked
package io.quorate.transport.netty.settings;

import org.jspecify.annotations.NullMarked;
