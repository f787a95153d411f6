// SPDX-License-Identifier: Apache-2.0
/**
 * Backups and forced configurations, which each consist of several calls of a client. Any thread
 * may start one.
 */
@NullMarked
package io.quorate.transport.netty.recovery;

import org.jspecify.annotations.NullMarked;
