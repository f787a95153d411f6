// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

/**
 * What the snapshot of a {@link JsonStateMachine} does if a changeable object occurs twice in the
 * state. JSON stores each occurrence, so a restore creates two objects. If a command then changes
 * one of them, the restored server differs from the others.
 *
 * <p>An object in which nothing can change, such as a record of strings, may always be shared. A
 * cycle always fails the snapshot, unless an annotation of Jackson restores it.
 *
 * <p>In a {@link TypedService}, each further place gets a copy of a shared value, or with
 * {@link #ALLOW} of any shared object. Other sharing fails its command, so all servers need the
 * same choice. A command also fails if it changes one of those copies.
 */
public enum JsonSharing {
  /** The snapshot fails. */
  REFUSE,

  /**
   * The snapshot is written, with a warning in the log, if each occurrence is a shared value or
   * lies inside one. Otherwise it fails. This is the default.
   *
   * <p>A value is a record, a Kotlin data class, or an object whose stored fields are final, or are
   * private and assigned only by its constructors. The class files tell who assigns a field, so
   * without them, as in a native image, only final fields count. Two instances of a data class may
   * also have the same object in the same property, as they do after {@code copy()}.
   *
   * <p>A state machine names each path once, and at most ten paths.
   *
   * <p>The warning is no finding, and fails no test. Two different records with the same
   * {@code ArrayList} are no shared value. Let their constructor call {@code List.copyOf}, because
   * a list that you copy in {@code apply} is an {@code ArrayList} again after a restore.
   */
  WARN,

  /**
   * The snapshot is written without a warning, also with a view such as {@code subList}. The
   * application guarantees that it never changes a shared object.
   */
  ALLOW
}
