// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.model.Bytes;
import io.quorate.model.ClusterNumber;
import io.quorate.model.GroupId;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The public identity of a group, which tells it from a group of another cluster with the same
 * name. It is a hash of the group's secret. Databases store it, so its derivation never changes.
 */
public record GroupIdentity(Bytes bytes) {
  static final int BYTES = 16;

  /** What a server names while it does not know the secret of its group. */
  public static final GroupIdentity NONE_YET = new GroupIdentity(Bytes.wrap(new byte[BYTES]));

  public GroupIdentity {
    if (bytes.size() != BYTES) {
      throw new IllegalArgumentException("an identity cannot have " + bytes.size() + " bytes");
    }
    bytes = bytes.compact();
  }

  /** Returns the identity of the group with this secret. */
  public static GroupIdentity of(GroupId group, ClusterNumber secret) {
    if (!secret.isKnown()) {
      return NONE_YET;
    }
    ByteBuffer facts = ByteBuffer.allocate(3 * Long.BYTES);
    facts.putLong(secret.high()).putLong(secret.low()).putLong(group.value());
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(facts.array());
      return new GroupIdentity(Bytes.wrap(hash, 0, BYTES));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  /**
   * Returns the identity that a person has copied.
   *
   * @throws IllegalArgumentException if the text is no identity
   */
  public static GroupIdentity parse(String text) {
    if (!text.matches("(?!0+$)[0-9a-fA-F]{32}")) {
      String shown = text.substring(0, Math.min(text.length(), 64)).replaceAll("\\P{Print}", "?");
      throw new IllegalArgumentException(
          "the identity must be the 32 hexadecimal digits that quorate status shows for the group, not \""
              + shown + "\"");
    }
    return new GroupIdentity(Bytes.wrap(HexFormat.of().parseHex(text)));
  }

  /** Returns the name that cursors give to a fork of this group, or none without an identity. */
  public String history(long fork) {
    return isKnown() ? this + "/" + Long.toHexString(fork) : "";
  }

  public boolean isKnown() {
    return !bytes.equals(NONE_YET.bytes);
  }

  // The generated methods would delay the first request of a process by their bootstrap.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof GroupIdentity that && bytes.equals(that.bytes);
  }

  @Override
  public int hashCode() {
    return bytes.hashCode();
  }

  @Override
  public String toString() {
    return isKnown() ? HexFormat.of().formatHex(bytes.toByteArray()) : "none yet";
  }
}
