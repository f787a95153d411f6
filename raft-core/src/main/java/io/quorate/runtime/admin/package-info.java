// SPDX-License-Identifier: Apache-2.0
/**
 * Membership changes, leadership transfers and other requests of operators. {@code AdminRouter}
 * takes them to the leader, where {@code ForwardedAdminRequests} receives them.
 * {@code MemberInfoAnnouncer} tells the leader the address and version of this server.
 *
 * <p>Runs on the loop. May use {@code rules}, {@code request}, {@code context}, {@code network} and
 * {@code worker}.
 */
@NullMarked
package io.quorate.runtime.admin;

import org.jspecify.annotations.NullMarked;
