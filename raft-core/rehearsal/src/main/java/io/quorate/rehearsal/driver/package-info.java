// SPDX-License-Identifier: Apache-2.0
/**
 * The program that runs one release of an application in a JVM of its own, and the messages for it.
 *
 * <p>Its classes are copied in front of the release's class path, because the old release is
 * already built. That release can be preview 10 on JDK 17. So this package is compiled for Java 17,
 * uses no other package of the rehearsal, and calls only what {@code raft-core} has in preview 10
 * too.
 *
 * <p>An entry that is no command for {@code apply} reaches the driver with only its time, which
 * fires timers by the rule of a server.
 *
 * <p>The two JVMs draw different numbers of identity hashes first, and take turns, so that they see
 * different hash orders and clocks. The driver answers through a Unix domain socket, since a
 * release may print anything, and notes its entry in a mapped file, which outlives a crash.
 */
@NullMarked
package io.quorate.rehearsal.driver;

import org.jspecify.annotations.NullMarked;
