// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The rules by which Quorate's own state machines apply a log at one of its entries: those of
 * preview 9, until a row of extension entries begins the current ones.
 *
 * <pre>
 *   entry:      kind of the extension: 2 (4)  number of the part (4)  number of parts (4)  part
 *   all parts:  secret (32)  deflated state, or nothing
 * </pre>
 *
 * <p>Only the last part has an effect. Any other entry drops the earlier parts, because their
 * leader has then lost its office, and the state may change. Immutable.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
public final class LogRules {
  /** Size of the {@link #secret}. */
  public static final int SECRET_BYTES = 32;

  static final LogRules PREVIEW_9 = new LogRules(Bytes.EMPTY, List.of());

  private static final int KIND = 2;
  private static final int HEADER_BYTES = 3 * Integer.BYTES;

  private final Bytes secret;

  /** The parts so far, or the complete ones directly after their last entry. */
  private final List<Bytes> parts;

  private LogRules(Bytes secret, List<Bytes> parts) {
    this.secret = secret;
    this.parts = parts;
  }

  static LogRules current(Bytes secret) {
    return new LogRules(secret, List.of());
  }

  /** Returns a new secret. */
  public static Bytes drawSecret(RandomGenerator random) {
    byte[] secret = new byte[SECRET_BYTES];
    random.nextBytes(secret);
    return Bytes.wrap(secret);
  }

  /**
   * Returns the payloads of the entries that begin the current rules.
   *
   * @param state deflated snapshot that replaces each server's state, or no bytes
   */
  public static List<Bytes> entries(Bytes secret, Bytes state, int maxEntryBytes) {
    int size = Math.max(SECRET_BYTES, maxEntryBytes - HEADER_BYTES - SECRET_BYTES);
    int count = Math.max(1, (state.size() - 1) / size + 1);
    List<Bytes> payloads = new ArrayList<>();
    for (int number = 0; number < count; number++) {
      Bytes rest = state.from(number * size);
      Bytes part = rest.until(Math.min(size, rest.size()));
      Bytes head = number == 0 ? secret : Bytes.EMPTY;
      ByteBuffer payload = ByteBuffer.allocate(HEADER_BYTES + head.size() + part.size());
      head.writeTo(payload.putInt(KIND).putInt(number).putInt(count));
      part.writeTo(payload);
      payloads.add(Bytes.wrap(payload.array()));
    }
    return payloads;
  }

  /** Returns whether an entry is one of those. No timer runs before it, so the state stays. */
  public static boolean isPart(LogEntry entry) {
    return entry.kind() == EntryKind.EXTENSION
        && entry.payload().size() >= HEADER_BYTES
        && entry.payload().asByteBuffer().getInt() == KIND;
  }

  /** Returns such an entry in words, without its secret and its state. */
  public static String describe(LogEntry part) {
    ByteBuffer header = part.payload().from(Integer.BYTES).asByteBuffer();
    return "beginning of the current rules, part " + (header.getInt() + 1) + " of "
        + header.getInt();
  }

  /** Returns whether the current rules hold. */
  public boolean isCurrent() {
    return !secret.isEmpty();
  }

  /** Returns the random bytes with which the current rules have begun, or none before. */
  public Bytes secret() {
    return secret;
  }

  /** Returns whether the last entry has begun the current rules. */
  public boolean haveJustBegun() {
    return isCurrent() && !parts.isEmpty();
  }

  /** Returns the deflated state with which the rules have just begun, or no bytes. */
  public Bytes state() {
    ByteBuffer all = ByteBuffer.allocate(parts.stream().mapToInt(Bytes::size).sum());
    parts.forEach(part -> part.writeTo(all));
    return Bytes.wrap(all.array()).from(SECRET_BYTES);
  }

  /** Returns the rules after the next entry. */
  LogRules after(LogEntry entry) {
    if (isCurrent() || !isPart(entry)) {
      return parts.isEmpty() ? this : new LogRules(secret, List.of());
    }
    ByteBuffer header = entry.payload().from(Integer.BYTES).asByteBuffer();
    int number = header.getInt();
    List<Bytes> more = new ArrayList<>(number == 0 ? List.of() : parts);
    if (number != more.size()) {
      return PREVIEW_9; // An operator has taken an earlier part out of the log.
    }
    more.add(entry.payload().from(HEADER_BYTES));
    boolean isLast = more.size() == header.getInt();
    return new LogRules(
        isLast ? Bytes.wrap(more.get(0).until(SECRET_BYTES).toByteArray()) : Bytes.EMPTY, more);
  }

  /** Returns whether a snapshot needs nothing of these rules, and preview 9 can read it. */
  boolean isOfPreview9() {
    return !isCurrent() && parts.isEmpty();
  }

  /** A snapshot between two parts needs the earlier ones, because the log then drops them. */
  private List<Bytes> storedParts() {
    return isCurrent() ? List.of() : parts;
  }

  /** Returns the number of bytes that {@link #writeTo} writes. */
  long bytes() {
    return 2L * Integer.BYTES
        + secret.size()
        + storedParts().stream().mapToLong(part -> Integer.BYTES + part.size()).sum();
  }

  void writeTo(ByteBuffer target) {
    secret.writeTo(target.putInt(secret.size()));
    target.putInt(storedParts().size());
    storedParts().forEach(part -> part.writeTo(target.putInt(part.size())));
  }

  /** Reads what {@link #writeTo} wrote. */
  static LogRules readFrom(ByteBuffer source) {
    Bytes secret = readSized(source);
    List<Bytes> parts = new ArrayList<>();
    for (int left = source.getInt(); left > 0; left--) {
      parts.add(readSized(source));
    }
    return new LogRules(secret, parts);
  }

  static Bytes readSized(ByteBuffer source) {
    int size = source.getInt();
    if (size < 0 || size > source.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] bytes = new byte[size];
    source.get(bytes);
    return Bytes.wrap(bytes);
  }
}
