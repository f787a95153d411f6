// SPDX-License-Identifier: Apache-2.0
/**
 * The Spring Boot starter, for Boot 4. A {@link io.quorate.StateMachine} bean and the properties
 * {@code quorate.*} give a running {@link io.quorate.RaftNode}; see
 * {@link io.quorate.spring.QuorateAutoConfiguration}.
 *
 * <pre>{@code
 * @Component
 * class Visits extends JsonStateMachine<Visits.State, String, Long> {
 *   record State(TreeMap<String, Long> counts) {}
 *
 *   Visits() {
 *     super(new State(new TreeMap<>()));
 *   }
 *
 *   public Long apply(Entry<String> page) {
 *     return state().counts().merge(page.command(), 1L, Long::sum);
 *   }
 * }
 * }</pre>
 *
 * <p>Any other bean can then inject a {@code RaftNode<String, Long>}, and call {@code propose} on
 * it. For locks, inject {@code Structures}, and for a job that runs on one server, use
 * {@link io.quorate.spring.LeaderOnly}.
 *
 * <p>Guide: {@code docs/use/spring-boot.md}.
 *
 * <h2>Waits for locks at a shutdown</h2>
 *
 * While the structures wait for an executor bean at a shutdown, a task that waits for a lock of
 * another process without a timeout gets an {@code IllegalStateException} after two seconds, and a
 * candidate that does not lead is closed. Holders go on, and so do tasks that wait for a holder in
 * the same process. The property {@code quorate.structures.shutdown-ends-waits} extends this limit
 * to waits with a timeout ({@code all}), or removes it ({@code none}). The limit does not apply to
 * an executor that Spring has created after the structures, or that is not set to wait for its
 * tasks, because Spring waits for those earlier. Give a standby's worker an executor bean of your
 * own that does not depend on the structures.
 *
 * <h2>Read-only file systems</h2>
 *
 * The starter needs to write only the data directory. Without a writable temporary directory, it
 * keeps its temporary files in the data directory, and the server for development keeps its data in
 * memory. Tomcat needs a directory of its own, which {@code server.tomcat.basedir} sets.
 *
 * <h2>AOT and native images</h2>
 *
 * Spring's AOT processing works. With AOT, the properties that end with {@code enabled} take effect
 * at build time, and you cannot change them later. Native images and checkpoints of a running JVM
 * are not supported. In a training run with {@code -Dspring.context.exit=onRefresh}, the server
 * lives in memory, so the run leaves no data and opens no port. If your properties describe a
 * cluster, that server never gets a leader, so no bean may wait for a command while Spring creates
 * it.
 *
 * <h2>Problem details</h2>
 *
 * Spring MVC answers an unhandled failure of Quorate with problem details. The answer also has the
 * other members of your error page, such as Boot's {@code timestamp}, {@code error} and
 * {@code path}, and those that your {@code ErrorAttributes} add. A browser gets the same status
 * with your error page. The request counts under its own route in {@code http.server.requests}, and
 * no interceptor runs for the members of the page.
 */
@NullMarked
package io.quorate.spring;

import org.jspecify.annotations.NullMarked;
