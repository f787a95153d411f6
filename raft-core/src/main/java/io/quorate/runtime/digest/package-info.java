// SPDX-License-Identifier: Apache-2.0
/**
 * The digests of a state. {@code DigestScheduler} takes them for the comparison with other servers.
 * {@code DigestJournal} and {@code DigestWriter} store some, with which {@code ReplayCheck}
 * compares the state after the next start.
 *
 * <p>Runs on the thread {@code apply}, but the writer runs on {@code digest-writer}, and
 * {@code DigestWorker} on {@code digest}. May use {@code context}, {@code hook} and {@code worker}.
 */
@NullMarked
package io.quorate.runtime.digest;

import org.jspecify.annotations.NullMarked;
