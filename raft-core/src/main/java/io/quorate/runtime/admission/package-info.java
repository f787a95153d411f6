// SPDX-License-Identifier: Apache-2.0
/**
 * The entrance for all requests to a node: {@code Admission} checks a request, applies backpressure
 * and queues it.
 *
 * <p>Runs on the caller's thread, which is {@code clients} for a remote client. {@code RequestGate}
 * runs on the loop. May use {@code hook}, {@code admin}, {@code apply}, {@code backpressure},
 * {@code health}, {@code metrics}, {@code proposal}, {@code read}, {@code request},
 * {@code snapshot}, {@code context}, {@code network} and {@code worker}.
 */
@NullMarked
package io.quorate.runtime.admission;

import org.jspecify.annotations.NullMarked;
