// SPDX-License-Identifier: Apache-2.0
/**
 * The requests of remote clients and of the command line. {@code ClientRequestRouter} finds the
 * group, and {@code ClientRequestHandler} passes the request to {@code ApplicationRequests} or
 * {@code OperatorRequests}.
 *
 * <p>The router runs on the threads of the transport, and the handler on the thread
 * {@code clients}, except for most queries. May use {@code admission}, {@code apply},
 * {@code health}, {@code proposal}, {@code snapshot}, {@code request}, {@code context},
 * {@code network} and {@code worker}.
 */
@NullMarked
package io.quorate.runtime.remote;

import org.jspecify.annotations.NullMarked;
