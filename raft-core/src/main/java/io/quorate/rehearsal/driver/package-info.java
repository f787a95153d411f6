// SPDX-License-Identifier: Apache-2.0
/**
 * The program that runs one release of an application in a JVM of its own, and the messages for it.
 *
 * <p>Its classes are copied in front of the release's class path, which may contain any Quorate
 * from preview 2 on. So they may use only the JDK, {@code StateMachine}, {@code Codec},
 * {@code Entry} and {@code Bytes} of that commit. They reach later methods by reflection.
 */
@NullMarked
package io.quorate.rehearsal.driver;

import org.jspecify.annotations.NullMarked;
