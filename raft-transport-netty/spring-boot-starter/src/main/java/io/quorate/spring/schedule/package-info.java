// SPDX-License-Identifier: Apache-2.0
/**
 * The schedules of {@code @LeaderOnly} jobs whose starts the cluster records. It is no part of the
 * API. Its classes run on the threads of Spring's scheduler and on that of {@code CronMonitor}, and
 * do not know how the leader is chosen.
 */
@NullMarked
package io.quorate.spring.schedule;

import org.jspecify.annotations.NullMarked;
