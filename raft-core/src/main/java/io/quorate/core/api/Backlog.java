// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

/**
 * The entries that a server has not applied, if they outlast the request timeout. A follower also
 * counts those that it does not know to be committed.
 *
 * @param waitNanos estimated time until the server has applied them. During a restore, it is the
 *     time for which they have waited.
 * @param isLagging whether a majority is well ahead of this server, and can serve instead
 * @param isRestoring whether the entries wait for a snapshot that replaces the state
 */
public record Backlog(long entries, long waitNanos, boolean isLagging, boolean isRestoring) {}
