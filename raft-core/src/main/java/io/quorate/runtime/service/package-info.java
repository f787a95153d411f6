// SPDX-License-Identifier: Apache-2.0
/**
 * The services of the application that run only while the node leads.
 *
 * <p>The loop tells them of a new term, and each one starts and closes on a thread of its own. May
 * use {@code request}, {@code context}, {@code network} and {@code worker}.
 *
 * <p>The loop checks the token directly before the core receives a command. A check in
 * {@code apply} would need the token in every entry. On the listeners' thread, a service that waits
 * for a future of the node would wait for ever.
 */
@NullMarked
package io.quorate.runtime.service;

import org.jspecify.annotations.NullMarked;
