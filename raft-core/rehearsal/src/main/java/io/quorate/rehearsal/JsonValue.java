// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A value in a JSON text. It builds no tree, because a state may be large. The methods throw an
 * {@link IllegalArgumentException} if the text is no JSON, is nested too deeply, or has too many
 * values in one object or array.
 */
final class JsonValue {
  /** A field with its name as the text spells it, or an element with an empty name. */
  record Child(String name, JsonValue value) {}

  /** What makes two values equal. The order of fields never counts. */
  enum Equality {
    /** Ignores the order of elements, which may be that of a hash set, and unused fields. */
    LOOSE,
    EXACT
  }

  private static final int MAX_DEPTH = 200;
  private static final int MAX_CHILDREN = 250_000;
  private static final int MAX_SHOWN_BYTES = 80;
  private static final long PRIME = 0x100000001b3L;
  private static final Set<String> UNUSED = Set.of("null", "0", "0.0", "false", "\"\"", "[]", "{}");

  private final byte[] text;
  private final Equality equality;
  private final int start;
  private final int end;
  private final long hash;

  /** Reads the value that begins at a position, or after white space there. */
  JsonValue(byte[] text, int position, Equality equality) {
    this(text, position, equality, 0);
  }

  private JsonValue(byte[] text, int position, Equality equality, int depth) {
    require(depth <= MAX_DEPTH);
    this.text = text;
    this.equality = equality;
    start = skipSpace(position);
    if (isObject() || isArray()) {
      long[] sum = {text[start]};
      end = walk(depth, (name, value) -> sum[0] = add(sum[0], name, value));
      hash = mix(sum[0]);
    } else {
      end = endOfScalar(start);
      hash = hashOfBytes();
    }
  }

  boolean isObject() {
    return at(start) == '{';
  }

  boolean isArray() {
    return at(start) == '[';
  }

  /** Returns a number that equal values share. */
  long hash() {
    return hash;
  }

  /** Returns whether a field with this value counts as missing. */
  boolean isIgnored() {
    return equality == Equality.LOOSE
        && end - start <= "false".length()
        && UNUSED.contains(toString());
  }

  /** Returns the fields of an object, or the elements of an array. */
  List<Child> children() {
    List<Child> children = new ArrayList<>();
    walk(0, (name, value) -> {
      require(children.size() < MAX_CHILDREN);
      children.add(new Child(name == null ? "" : name.slice(1, name.end - name.start - 2), value));
    });
    return children;
  }

  private interface Visitor {
    void visit(@Nullable JsonValue name, JsonValue value);
  }

  /** Visits the children, and returns the position after the closing bracket. */
  private int walk(int depth, Visitor visitor) {
    int closing = isObject() ? '}' : ']';
    int position = skipSpace(start + 1);
    for (boolean hasMore = at(position) != closing; hasMore; ) {
      JsonValue name = null;
      if (isObject()) {
        name = new JsonValue(text, position, equality, depth + 1);
        position = skipSpace(name.end);
        require(at(name.start) == '"' && at(position++) == ':');
      }
      JsonValue value = new JsonValue(text, position, equality, depth + 1);
      visitor.visit(name, value);
      position = skipSpace(value.end);
      hasMore = at(position) == ',';
      position += hasMore ? 1 : 0;
    }
    require(at(position) == closing);
    return position + 1;
  }

  private long add(long sum, @Nullable JsonValue name, JsonValue value) {
    if (name != null) {
      return value.isIgnored() ? sum : sum + mix(name.hash * PRIME + value.hash);
    }
    return equality == Equality.LOOSE ? sum + value.hash : sum * PRIME + value.hash;
  }

  private long hashOfBytes() {
    long sum = 0xcbf29ce484222325L;
    for (int i = start; i < end; i++) {
      sum = (sum ^ text[i]) * PRIME;
    }
    return mix(sum);
  }

  /** Spreads the bits, so that sums of different hashes differ. */
  private static long mix(long number) {
    long mixed = (number ^ (number >>> 30)) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
    return mixed ^ (mixed >>> 31);
  }

  private int endOfScalar(int from) {
    int position = from;
    if (at(position) == '"') {
      for (position++; at(position) != '"'; position++) {
        position += at(position) == '\\' ? 1 : 0;
      }
      return position + 1;
    }
    require("-0123456789tfn".indexOf(at(position)) >= 0);
    while (Character.isLetterOrDigit(at(position)) || "+-.".indexOf(at(position)) >= 0) {
      position++;
    }
    return position;
  }

  private int skipSpace(int from) {
    int position = from;
    while (" \t\r\n".indexOf(at(position)) >= 0) {
      position++;
    }
    return position;
  }

  private int at(int position) {
    require(position < text.length);
    return Byte.toUnsignedInt(text[position]);
  }

  private static void require(boolean condition) {
    if (!condition) {
      throw new IllegalArgumentException("no JSON that can be compared");
    }
  }

  private String slice(int offset, int length) {
    return new String(text, start + offset, length, UTF_8);
  }

  /** Returns the beginning of the value's text. */
  @Override
  public String toString() {
    int length = end - start;
    return length <= MAX_SHOWN_BYTES ? slice(0, length) : slice(0, MAX_SHOWN_BYTES) + "...";
  }
}
