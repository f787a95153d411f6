// SPDX-License-Identifier: Apache-2.0
/**
 * The repairs of a stopped server, which {@code Recovery} and {@code StoppedServer} offer. Runs on
 * the thread of its caller.
 */
@NullMarked
package io.quorate.repair;

import org.jspecify.annotations.NullMarked;
