// SPDX-License-Identifier: Apache-2.0
package io.quorate.model;

import static java.util.Objects.requireNonNull;

import io.quorate.model.internal.DiskOrigin;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Facts that the cluster knows about one of its members.
 *
 * @param address address in the form that the transport uses, such as {@code host:port}. It is
 *     empty if the transport gets the address from elsewhere. It has at most 255 bytes and no
 *     control characters, because every server logs it.
 * @param diskId id of the disk on which the server became a member, 0 until the server has reported
 *     it. Votes and acknowledgements from another disk do not count, because that disk does not
 *     contain what the member has promised.
 * @param priority rank in elections, by default 0. A server waits longer before it starts an
 *     election if there are voters with a higher priority.
 * @param attributes facts that the member tells the others, such as the address of its HTTP
 *     interface. All names and values together have at most 1,000 bytes and no control characters.
 * @param version latest version of the commands that the member supports, 0 until it has told that,
 *     or {@link Integer#MAX_VALUE} for a {@linkplain #isWitness witness}
 */
public record Member(
    String address,
    long diskId,
    int priority,
    NavigableMap<String, String> attributes,
    int version) {
  /** Largest size of all attributes of a member, in bytes. */
  public static final int MAX_ATTRIBUTE_BYTES = 1_000;

  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

  /**
   * Stands for the unknown disk of a voter in a forced configuration. Any disk is accepted until
   * the voter has reported its id.
   *
   * @hidden
   */
  @Internal
  public static final long ANY_DISK = 1;

  /**
   * Stands for the disk of a learner that was a voter on an earlier disk, and becomes a voter again
   * when it has the log.
   *
   * @hidden
   */
  @Internal
  public static final long RETURNING = 3;

  /**
   * Version of a witness. It supports every version, because it applies no commands.
   *
   * @hidden
   */
  @Internal
  public static final int EVERY_VERSION = Integer.MAX_VALUE;

  /** A member about which nothing is known. */
  public static final Member UNKNOWN = new Member("", 0, 0);

  public Member {
    requirePrintable("address", requireNonNull(address, "address"));
    if (address.getBytes(StandardCharsets.UTF_8).length > 255) {
      throw new IllegalArgumentException("the address has more than 255 bytes: " + address);
    }
    if (priority < 0) {
      throw new IllegalArgumentException("priority " + priority + " is negative");
    }
    if (version < 0) {
      throw new IllegalArgumentException("version " + version + " is negative");
    }
    attributes = Collections.unmodifiableNavigableMap(new TreeMap<>(attributes));
    int bytes = 0;
    for (Map.Entry<String, String> attribute : attributes.entrySet()) {
      requirePrintable("attribute", attribute.getKey());
      requirePrintable("attribute", attribute.getValue());
      bytes += attribute.getKey().getBytes(StandardCharsets.UTF_8).length;
      bytes += attribute.getValue().getBytes(StandardCharsets.UTF_8).length;
    }
    // The smallest attributes count too, because each one needs some memory.
    if (bytes + 8 * attributes.size() > MAX_ATTRIBUTE_BYTES) {
      throw new IllegalArgumentException(
          "the attributes have more than " + MAX_ATTRIBUTE_BYTES + " bytes");
    }
  }

  /** Creates a member without attributes that has not told its version. */
  public Member(String address, long diskId, int priority) {
    this(address, diskId, priority, Collections.emptyNavigableMap(), 0);
  }

  private static void requirePrintable(String what, String text) {
    Matcher unprintable = UNPRINTABLE.matcher(text);
    if (unprintable.find()) {
      throw new IllegalArgumentException(
          "character " + (unprintable.start() + 1) + " of an " + what + " is not printable");
    }
  }

  /** Returns a member with this address, an unknown disk and priority 0. */
  public static Member at(String address) {
    return new Member(address, 0, 0);
  }

  /**
   * Returns whether this member is a witness: it stores the log and votes, but has no state
   * machine.
   */
  public boolean isWitness() {
    return version == EVERY_VERSION;
  }

  /** Returns whether the id of the member's disk is known. */
  public boolean isDiskKnown() {
    return diskId != 0 && diskId != ANY_DISK && diskId != RETURNING;
  }

  /**
   * Returns whether this member may use the disk with this id. If the disk of one of the first
   * voters is not known yet, the member may use any disk that {@code bootstrap} created.
   */
  boolean mayBeOn(long disk) {
    return isDiskKnown()
        ? disk == diskId
        : diskId == ANY_DISK || DiskOrigin.of(disk) == DiskOrigin.BOOTSTRAP;
  }

  public Member withAddress(String other) {
    return new Member(other, diskId, priority, attributes, version);
  }

  public Member withDiskId(long other) {
    return new Member(address, other, priority, attributes, version);
  }

  public Member withPriority(int other) {
    return new Member(address, diskId, other, attributes, version);
  }

  public Member withAttributes(NavigableMap<String, String> others) {
    return new Member(address, diskId, priority, others, version);
  }

  public Member withVersion(int other) {
    return new Member(address, diskId, priority, attributes, other);
  }

  /** Returns this member with what it has announced. */
  Member with(Announcement announced) {
    String newest = announced.address().isEmpty() ? address : announced.address();
    return new Member(newest, diskId, priority, announced.attributes(), announced.version());
  }
}
