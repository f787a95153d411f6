// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The form of a command with an idempotency key. It takes the place of the encoded command, so it
 * is forwarded, numbered and voted on like any other.
 *
 * <pre>
 *   mark (16)  SHA-256 of the key in UTF-16 (first 16)  SHA-256 of the command (first 8)  command
 * </pre>
 *
 * <p>The mark is a fixed random number. A command of a user that begins with it is refused.
 */
public final class KeyedCommand {
  /** Size of the form without the command. */
  public static final int HEADER_BYTES = 40;

  static final int KEY_AT = 16;
  static final int FINGERPRINT_AT = 32;

  /** Largest number of characters in a key. */
  private static final int MAX_KEY_LENGTH = 1024;

  private static final long MARK_HIGH = 0xF75C_91D3_0B6E_A428L;
  private static final long MARK_LOW = 0x9E47_C2B8_5AF1_036DL;

  private KeyedCommand() {}

  /**
   * Checks a key of a user.
   *
   * @throws IllegalArgumentException if it is empty or too long
   */
  public static void checkKey(String key) {
    if (key.isEmpty() || key.length() > MAX_KEY_LENGTH) {
      throw new IllegalArgumentException("the idempotency key has " + key.length()
          + " characters, must have 1 to " + MAX_KEY_LENGTH);
    }
  }

  /**
   * Checks a command without a key, which could otherwise bring its own.
   *
   * @throws IllegalArgumentException if it looks like one with a key
   */
  public static void checkPlain(Bytes command) {
    if (isAt(command, 0)) {
      throw new IllegalArgumentException("the command begins with the mark of idempotency keys");
    }
  }

  /** Returns the form of this command with this key. */
  public static Bytes of(String key, Bytes command) {
    // UTF-8 would give different keys with unpaired surrogates the same bytes.
    ByteBuffer characters = ByteBuffer.allocate(Character.BYTES * key.length());
    characters.asCharBuffer().put(key);
    ByteBuffer form = ByteBuffer.allocate(HEADER_BYTES + command.size());
    form.putLong(MARK_HIGH).putLong(MARK_LOW);
    form.put(hash(characters), 0, FINGERPRINT_AT - KEY_AT);
    form.put(hash(command.asByteBuffer()), 0, HEADER_BYTES - FINGERPRINT_AT);
    command.writeTo(form);
    return Bytes.wrap(form.array());
  }

  private static byte[] hash(ByteBuffer bytes) {
    try {
      MessageDigest sha = MessageDigest.getInstance("SHA-256");
      sha.update(bytes);
      return sha.digest();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  /** Returns whether a command with a key begins at this position. */
  public static boolean isAt(Bytes bytes, int position) {
    return bytes.size() - position >= HEADER_BYTES
        && bytes.getLong(position) == MARK_HIGH
        && bytes.getLong(position + Long.BYTES) == MARK_LOW;
  }

  /** Returns the command for the state machine in a form with or without a key. */
  public static Bytes commandIn(Bytes form) {
    return isAt(form, 0) ? form.from(HEADER_BYTES) : form;
  }

  /** Returns the command for the state machine in a valid entry of either kind of commands. */
  public static Bytes commandIn(LogEntry entry) {
    int start = startIn(entry);
    Bytes payload = entry.payload();
    int command = isAt(payload, start) ? start + HEADER_BYTES : start;
    return command == 0 ? payload : payload.from(command);
  }

  /** Returns whether an entry of either kind of commands has a key. */
  public static boolean isIn(LogEntry entry) {
    return isAt(entry.payload(), startIn(entry));
  }

  static int startIn(LogEntry entry) {
    return entry.kind() == EntryKind.COMMAND ? 0 : SessionCommand.HEADER_BYTES;
  }
}
