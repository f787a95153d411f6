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
 * <p>The leader is that of the application's node. If the application has no node or several, it is
 * that of the group of the structures.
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
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface LeaderOnly {}
