// SPDX-License-Identifier: Apache-2.0

/**
 * The reports of all groups of all servers, for the program {@code quorate}. They are collected on
 * the event loop of a client, or on the thread that uses a {@code LiveOverview}.
 */
@NullMarked
package io.quorate.transport.netty.overview;

import org.jspecify.annotations.NullMarked;
