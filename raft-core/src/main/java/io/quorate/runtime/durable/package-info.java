// SPDX-License-Identifier: Apache-2.0
/**
 * What a state in a database needs. {@code StateBatch} withholds results until the commit,
 * {@code AppliedPositions} tells the state where it belongs, and {@code LightSnapshots} lets the
 * log be compacted without a copy of the state. {@code FullSnapshotDemand} says when others need
 * one.
 *
 * <p>Runs on the thread {@code apply}, but a sync runs on {@code snapshot-writer}. May use
 * {@code feature}, {@code context} and {@code worker}.
 */
@NullMarked
package io.quorate.runtime.durable;

import org.jspecify.annotations.NullMarked;
