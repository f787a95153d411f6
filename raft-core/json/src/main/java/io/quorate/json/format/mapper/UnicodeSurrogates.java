// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format.mapper;

import java.io.IOException;
import java.io.Reader;
import java.nio.CharBuffer;
import java.util.HexFormat;

/**
 * Hides escaped surrogates from the parser. Jackson writes an emoji, or half of one, with escapes.
 * From 2.21 on, it refuses them in the key of a map: some versions always, and others if a half is
 * missing. All versions accept the characters themselves.
 */
public final class UnicodeSurrogates {
  private UnicodeSurrogates() {}

  /** Replaces the escapes within the array of a text, and returns the new length. */
  public static int unescape(CharBuffer text) {
    char[] chars = text.array();
    int next = 0;
    while (next < text.limit() && chars[next] != '\\') {
      next++; // Most texts have no escape, and then nothing moves.
    }
    int length = next;
    while (next < text.limit()) {
      if (chars[next] != '\\' || next + 1 == text.limit()) {
        chars[length++] = chars[next++];
      } else if (isEscapedSurrogate(text, next)) {
        chars[length++] = (char) HexFormat.fromHexDigits(text, next + 2, next + 6);
        next += 6;
      } else {
        chars[length++] = chars[next++];
        chars[length++] = chars[next++]; // It can be a backslash, which begins no escape.
      }
    }
    return length;
  }

  private static boolean isEscapedSurrogate(CharBuffer text, int at) {
    if (at + 6 > text.limit() || text.get(at + 1) != 'u') {
      return false;
    }
    for (int i = at + 2; i < at + 6; i++) {
      if (!HexFormat.isHexDigit(text.get(i))) {
        return false;
      }
    }
    return Character.isSurrogate((char) HexFormat.fromHexDigits(text, at + 2, at + 6));
  }

  /** Returns a reader that replaces the escapes in the same way, a part at a time. */
  public static Reader unescaping(Reader source) {
    return new Unescaping(source);
  }

  private static final class Unescaping extends Reader {
    private static final int ESCAPE_CHARS = 6;

    private final Reader source;

    /** Text of the source that is not replaced yet. It never begins within an escape. */
    private final CharBuffer raw = CharBuffer.allocate(8192);

    private final CharBuffer ready = CharBuffer.allocate(raw.capacity()).limit(0);

    Unescaping(Reader source) {
      this.source = source;
    }

    @Override
    public int read(char[] target, int offset, int length) throws IOException {
      while (!ready.hasRemaining()) {
        boolean isLast = source.read(raw) < 0;
        if (isLast && raw.position() == 0) {
          return -1;
        }
        raw.flip();
        int end = isLast ? raw.limit() : endOfWholeEscapes();
        ready.clear().put(raw.array(), 0, end).flip();
        ready.limit(unescape(ready));
        raw.position(end).compact();
      }
      int count = Math.min(length, ready.remaining());
      ready.get(target, offset, count);
      return count;
    }

    private int endOfWholeEscapes() {
      int end = 0;
      while (end < raw.limit() && (raw.get(end) != '\\' || end + ESCAPE_CHARS <= raw.limit())) {
        end += raw.get(end) == '\\' ? 2 : 1;
      }
      return end;
    }

    /** Leaves the source to its owner. */
    @Override
    public void close() {}
  }
}
