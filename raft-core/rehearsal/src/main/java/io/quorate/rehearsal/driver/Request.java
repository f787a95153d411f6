// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

/**
 * The requests to a {@link Driver}. Each one is its name, a {@link Slot} and its arguments. The
 * answer is true and the values, or false and the text of an exception.
 */
public enum Request {
  /**
   * Takes the cluster and the names of the state machine and the codecs, which may be empty.
   * Returns the version, whether the service is typed, whether it then has remote clients, whether
   * the rules of the log make a difference to it, and the version of the JDK.
   */
  START,
  /** Replaces the state machine of the slot by an empty one. */
  OPEN,
  /** Takes a file, an offset and a place. Returns the text of the failure, or an empty one. */
  RESTORE,
  /** Takes a file and a place. Returns whether the state machine has snapshots. */
  SNAPSHOT,
  /** Returns the digest. */
  DIGEST,
  /** Takes a batch of commands for all slots, each with whether a digest follows it. */
  LOAD,
  /** Applies the batch. Returns the outcomes, and the nanoseconds for the digests. */
  APPLY,
  /** Takes a position in the batch. Returns the texts of the command and of its outcome. */
  DESCRIBE,
  /** Encodes the commands of the batch again. Returns those that get other bytes or none. */
  RECODE,
  /** Takes such commands. Returns a reading of each, with the exception or the other command. */
  READ,
  /** Returns the variants of the commands, or none if the codec is named. */
  VARIANTS,
  /** Takes the bytes of a command. Returns whether the release can decode them. */
  DECODE,
  /** Takes the bytes of a command. Returns whether {@code validate} accepts it. */
  VALIDATE,
  /** Closes the state machine of the slot. */
  CLOSE
}
