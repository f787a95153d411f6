// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Skips the calls of a method on all servers but the leader:
 *
 * <pre>{@code
 * @Scheduled(cron = "0 0 * * * *")
 * @LeaderOnly
 * void sendReport() { ... }
 * }</pre>
 *
 * <p>Guide: {@code docs/use/spring-boot.md}.
 *
 * <p>The leader is that of the application's node. If the application has no node or several, it is
 * that of the group of the structures. With {@code quorate.client.servers}, the instances with the
 * same {@code spring.application.name} elect their own leader, and the rules for servers below hold
 * for these instances.
 *
 * <p>If the period of a {@code @Scheduled} method is a minute or more, the leader records each
 * start in the structures first, under the names of the bean and the method. The cluster then has
 * at most one start in each period, however often its servers restart. A leader makes up an overdue
 * run once, also one that has waited for the busy scheduler of an earlier leader. A cron run is
 * left out, with a warning, if no server has led for five minutes. A leader whose job is cancelled
 * counts as none. A run that has crashed is not repeated.
 *
 * <p>Spring cancels the job with its bean. The next execution that Actuator shows is exact only on
 * the leader, because other servers do not read the record.
 *
 * <p>With {@code @Async}, a recorded run is lost if the leadership ends before the executor begins
 * it. Give the job a {@code scheduler} of its own instead.
 *
 * <p>Every other call is skipped while there is no leader. A call that has begun goes on after the
 * leadership has ended, and an isolated leader learns late that it was replaced, so calls on two
 * servers can overlap. Use a lock and its fencing token where they must not.
 *
 * <p>The bean gets a proxy, as for {@code @Transactional}. So the method must return {@code void},
 * neither it nor its class may be final, and calls from within the bean are not checked. A method
 * that Spring calls without the proxy, such as one with {@code @PostConstruct}, is refused.
 *
 * <h2>Corner cases</h2>
 *
 * A new job with a fixed rate or delay runs as soon as there is a leader and its initial delay has
 * passed. A process that has just started waits for that delay, but for five minutes at most. After
 * a run that was made up, the following period counts from that run. A new cron job runs at its
 * next time.
 *
 * <p>The map {@code quorate.scheduled} has the records, under the names of the bean and the method.
 * A job with another name is a new job. Clients use the map and the election
 * {@code quorate.scheduled.NAME}, with the name of their application.
 *
 * <p>The leader logs each cron run that it leaves out: with a warning if it is too late, and at the
 * level INFO if its time has passed while an earlier run of the job waited or ran.
 *
 * <p>A job waits, with a warning, while the structures cannot record its start. The records use the
 * clocks of the servers, so keep those synchronized, and give a cron expression a {@code zone}.
 *
 * <p>The cluster records no starts if the period is below a minute, if the structures are disabled,
 * if the bean is not an eager singleton, or if your own code calls the method. Such a call runs if
 * this server leads at that moment, and is skipped otherwise. A server that has just started
 * usually does not lead, so the starter warns if a {@code @LeaderOnly} method listens for
 * {@code ApplicationReadyEvent} or another event of the start. Use a leader service for such work.
 *
 * <p>The application does not start if the method is private or static. A test can replace the bean
 * with {@code @MockitoBean} or {@code @TestBean}. The replacement has no proxy, and its jobs do not
 * run.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface LeaderOnly {}
