// SPDX-License-Identifier: Apache-2.0
/**
 * Ways to wait for futures, fsyncs and memory. Only Quorate's modules use this package. It uses no
 * other package of Quorate, and runs on any thread.
 */
@NullMarked
package io.quorate.concurrent;

import org.jspecify.annotations.NullMarked;
