// SPDX-License-Identifier: Apache-2.0
/**
 * What the runtime and Quorate's own state machines and codecs tell each other beyond the public
 * API.
 *
 * <p>Runs on the thread {@code apply}, unless a method says otherwise. May use no other package of
 * the runtime.
 */
@NullMarked
package io.quorate.runtime.hook;

import org.jspecify.annotations.NullMarked;
