// SPDX-License-Identifier: Apache-2.0
package io.quorate.concurrent;

/**
 * A thread that requests need: a worker of a node, or the network thread of a transport or a
 * client. The application's code also runs on these threads, and must not wait for a request there.
 */
public interface LibraryThread {}
