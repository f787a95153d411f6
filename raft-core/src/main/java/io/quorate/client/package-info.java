// SPDX-License-Identifier: Apache-2.0
/**
 * The requests of remote clients and the answers to them, as a transport carries them, and the
 * rules by which a client retries them: {@link io.quorate.client.ClientSession} and
 * {@link io.quorate.client.RetryState}. Two interfaces let the structures tell clients and servers
 * about their commands and versions, and a third tells them the room for watches. The package has
 * no threads and no clock.
 */
@NullMarked
package io.quorate.client;

import org.jspecify.annotations.NullMarked;
