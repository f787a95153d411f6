// SPDX-License-Identifier: Apache-2.0
/**
 * Liveness, readiness and findings of a node ({@code NodeHealth}) and of a server
 * ({@code ServerHealth}).
 *
 * <p>Runs on the thread that asks. May use {@code rules}, {@code apply}, {@code backpressure},
 * {@code digest}, {@code metrics}, {@code read}, {@code request}, {@code storage}, {@code context},
 * {@code hook}, {@code network} and {@code worker}.
 *
 * <p>Only the server that knows a problem best reports it, so one cause gives one finding. The
 * leader reports a member that is unreachable, lags, has lost its disk or has a wrong clock. Each
 * server reports its own disk, state machine, leader services and certificate. If two members
 * cannot connect but others reach both, the one that cannot connect reports that, or the first by
 * name if neither can.
 *
 * <p>For the last case, servers tell each other in their pongs whom they reach. A partitioned
 * server also reports {@code no-leader}, because it cannot know what the others report.
 * {@code behind} appears only from the second request on, because one look cannot show that nothing
 * moves. A central monitor was rejected, because it would need a server of its own and somebody to
 * watch it.
 */
@NullMarked
package io.quorate.runtime.health;

import org.jspecify.annotations.NullMarked;
