// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.hook;

import java.time.Instant;

/**
 * An event that no reader can get.
 *
 * @param index entry that has emitted it
 * @param time time of that entry
 */
public record LostEvent(long index, Instant time, String reason) {}
