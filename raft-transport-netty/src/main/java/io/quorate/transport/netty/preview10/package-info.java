// SPDX-License-Identifier: Apache-2.0
/**
 * The frames in which preview 10 sends and expects messages. {@code Preview10} translates their
 * meanings. Runs on the network thread, and uses only {@code codec} and {@code proto}.
 */
@NullMarked
package io.quorate.transport.netty.preview10;

import org.jspecify.annotations.NullMarked;
