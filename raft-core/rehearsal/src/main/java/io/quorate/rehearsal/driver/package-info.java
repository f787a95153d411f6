// SPDX-License-Identifier: Apache-2.0
/**
 * The program that runs one release of an application in a JVM of its own, and the messages for it.
 *
 * <p>Its classes are copied in front of the release's class path, which may contain any Quorate
 * from preview 2 on. So they may use only the JDK, {@code StateMachine}, {@code Codec},
 * {@code Entry} and {@code Bytes} of that commit. They reach later methods by reflection.
 *
 * <p>An entry that is no command for {@code apply} reaches the driver with only its time, which
 * fires timers. The driver repeats the server's rule for that, because a release need not have its
 * class.
 *
 * <p>The two JVMs draw different numbers of identity hashes first, and take turns, so that they see
 * different hash orders and clocks. The driver in them is copied in at run time and needs only the
 * oldest supported API, because the old release is already built. It answers through a Unix domain
 * socket, since a release may print anything, and notes its entry in a mapped file, which outlives
 * a crash.
 */
@NullMarked
package io.quorate.rehearsal.driver;

import org.jspecify.annotations.NullMarked;
