// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.quorate.model.Internal;
import io.quorate.model.UnknownFormatException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The place where a state belongs: a cluster, and the last entry of its log that the state
 * contains. A {@link DurableStateMachine} stores it with each batch.
 */
public final class StatePosition {
  /** The position of an empty state, which fits every cluster. */
  public static final StatePosition NONE = ofIndex(0);

  private static final byte FORMAT = 1;
  private static final int FIXED_BYTES = 21;

  private final String cluster;
  private final long index;
  private final long term;
  private final int version;

  private StatePosition(String cluster, long index, long term, int version) {
    if (index < 0 || term < 0) {
      throw new IllegalArgumentException("no entry has the index " + index + " and term " + term);
    }
    this.cluster = requireNonNull(cluster, "cluster");
    this.index = index;
    this.term = term;
    this.version = version;
  }

  /**
   * Returns the position of a state that knows only its index, because it was written for
   * {@link StateMachine#lastApplied}. The library cannot check the cluster of such a state.
   */
  public static StatePosition ofIndex(long index) {
    return new StatePosition("", index, 0, 1);
  }

  /**
   * Returns a position with all its facts.
   *
   * @hidden
   */
  @Internal
  public static StatePosition of(String cluster, long index, long term, int version) {
    return new StatePosition(cluster, index, term, version);
  }

  /**
   * Returns the position that {@link #toBytes} wrote, or {@link #NONE} for null or no bytes.
   *
   * @throws IllegalArgumentException if the bytes are no position
   */
  public static StatePosition fromBytes(byte @Nullable [] bytes) {
    if (bytes == null || bytes.length == 0) {
      return NONE;
    }
    if (bytes.length < FIXED_BYTES) {
      throw new IllegalArgumentException(bytes.length + " bytes are too few for a position");
    }
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    int format = Byte.toUnsignedInt(buffer.get());
    if (format != FORMAT) {
      throw UnknownFormatException.of("the position of the state", format, FORMAT);
    }
    String cluster = new String(bytes, FIXED_BYTES, bytes.length - FIXED_BYTES, UTF_8);
    return new StatePosition(cluster, buffer.getLong(), buffer.getLong(), buffer.getInt());
  }

  /** Returns this position as less than 100 bytes, which every later release can read. */
  public byte[] toBytes() {
    byte[] name = cluster.getBytes(UTF_8);
    return ByteBuffer.allocate(FIXED_BYTES + name.length)
        .put(FORMAT)
        .putLong(index)
        .putLong(term)
        .putInt(version)
        .put(name)
        .array();
  }

  /**
   * Returns the identity of the cluster and the group, or an empty string if it is not known yet.
   * It is the same on all servers, and no secret. A cluster that is restored from a backup has a
   * new one.
   */
  public String cluster() {
    return cluster;
  }

  /** Returns the index of the last entry, which need not be a command; or 0 if there is none. */
  public long index() {
    return index;
  }

  /** Returns the term of the last entry, or 0 if it is not known. */
  public long term() {
    return term;
  }

  /** Returns the {@linkplain Entry#version version} of the commands, which all members support. */
  public int version() {
    return version;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof StatePosition that
        && cluster.equals(that.cluster)
        && index == that.index
        && term == that.term
        && version == that.version;
  }

  @Override
  public int hashCode() {
    return Objects.hash(cluster, index, term, version);
  }

  @Override
  public String toString() {
    return "entry " + index + "/" + term + (cluster.isEmpty() ? "" : " of cluster " + cluster);
  }
}
