// SPDX-License-Identifier: Apache-2.0
/**
 * The pace at which snapshots and backups are written beside a busy log. {@code BackgroundPace}
 * shares the time of a server, and {@code NodePace} gives a node the streams that yield.
 *
 * <p>Runs on the thread that writes the file. May use {@code backpressure}, {@code metrics} and
 * {@code worker}.
 */
@NullMarked
package io.quorate.runtime.pace;

import org.jspecify.annotations.NullMarked;
