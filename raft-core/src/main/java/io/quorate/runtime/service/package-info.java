// SPDX-License-Identifier: Apache-2.0
/**
 * The services of the application that run only while the node leads.
 *
 * <p>The loop tells them of a new term, and each one starts and closes on a thread of its own. May
 * use {@code request}, {@code context}, {@code network} and {@code worker}.
 */
@NullMarked
package io.quorate.runtime.service;

import org.jspecify.annotations.NullMarked;
