// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The mark of a record, a field or an enum constant that a later release has added to a
 * {@link TypedService}. It counts at any depth of the commands, the queries, the results and the
 * state. Add it together with what it marks, and keep it.
 *
 * <ul>
 *   <li>The release supports the highest version that a mark names.
 *   <li>A command that uses something marked fails, on the servers of both releases, until you have
 *       raised the cluster's version. A query with something marked fails only on an old server.
 *   <li>A marked field is omitted, and needs no version, while it comes back equal without being
 *       written, as null and a primitive 0 do. So that value must mean "as before".
 * </ul>
 *
 * <p>In an old command or snapshot, a marked component of a record is null, 0 or false. The
 * constructor may turn null into an empty value, but into no other default. A marked field of a
 * class keeps its initializer, which must be an unused value such as {@code new TreeMap<>()}. An
 * old command may write to a marked part of the state only if {@link CommandContext#version} has
 * reached the mark.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.FIELD})
public @interface Since {
  /** Returns the version of the commands that has introduced this part: 2 or more. */
  int value();
}
