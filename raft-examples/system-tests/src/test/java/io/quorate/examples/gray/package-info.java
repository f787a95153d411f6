// SPDX-License-Identifier: Apache-2.0
/**
 * Gray faults on real processes with the default timeouts: a disk, a state machine, a CPU or a link
 * is slow, hangs or loses large messages. The test compares what the callers get with what the
 * servers, {@code quorate status} and the cluster page report. Start reading with
 * {@code GrayProcessesTest}.
 */
@NullMarked
package io.quorate.examples.gray;

import org.jspecify.annotations.NullMarked;
