// SPDX-License-Identifier: Apache-2.0
/**
 * The implementation of {@code RaftClient}: one class for each kind of call. {@code RunningClient}
 * admits the calls, {@code CallDispatcher} retries them, and {@code ClientServers} chooses the
 * server. {@code ServerMonitor} leaves a silent server, {@code Hedging} races queries,
 * {@code ParkedWatches} checks the server of long watches, and {@code ConnectionKeeper} looks after
 * an idle client. The rules of the session are in {@code io.quorate.client}. New calls that only
 * the tool needs belong in {@code ToolClient}.
 *
 * <h2>Threads</h2>
 *
 * The network thread owns the sessions, the open calls, the list of servers and the connections of
 * both lanes, so none of them has a lock. Several clients may share this thread. A call crosses
 * from one thread to another once:
 *
 * <ol>
 *   <li>The caller's thread encodes the request, reserves its bytes, and adds the call to an
 *       {@code EventLoopQueue}. That queue publishes the call, and keeps the order of each thread.
 *       A call that finds no room fails here.
 *   <li>The network thread sends and retries the call, decodes its answer, and completes its
 *       future. It also runs every timer. So a codec or a stage that blocks stops all calls and
 *       their timeouts, and {@code join} refuses to wait there.
 * </ol>
 *
 * <p>Work that blocks has other threads, which never touch that state. Resolvers look up host
 * names, the threads of TLS compute handshakes and read certificates, and the {@code LogQueue}
 * writes the network thread's log. Each backup has a thread that writes its file, and starts calls
 * like any other caller.
 *
 * <h2>Locks</h2>
 *
 * Callers share only that queue, the futures, the atomic counts of bytes, and the semaphore of the
 * watches, for which nobody waits. The tool also reads {@code ListedIdentities}, whose monitor is
 * never held during a request or a callback. So there is no order of locks to keep.
 *
 * <p>The danger is reentrance instead. A request can fail while it is sent, and its handler may
 * send further requests. A stage may close the client. So finish each change of state before you
 * complete a future, and iterate over a copy if a step can end a request.
 *
 * <h2>The close</h2>
 *
 * The network thread stops the {@code LoopTimer}, fails the open calls, and closes the connections.
 * A later call fails on that thread, or on the caller's if the network thread has ended. The
 * closing thread waits for a limited time, unless it is the network thread itself.
 *
 * <p>May use {@code route}, {@code overview}, {@code link}, {@code handshake}, {@code codec},
 * {@code connection}, {@code settings}, {@code threads} and {@code tls}.
 */
@NullMarked
package io.quorate.transport.netty.client;

import org.jspecify.annotations.NullMarked;
