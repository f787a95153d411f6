// SPDX-License-Identifier: Apache-2.0
package io.quorate.wire;

import io.quorate.model.Bytes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Numbered fields, with which a format takes new facts without a new version. Immutable.
 *
 * <p>There is one rule: <b>a reader skips a field that it does not know, unless the number is at
 * least {@link #FIRST_REQUIRED}. Then it refuses the whole content.</b> So a fact gets a required
 * number if a reader that ignores it would do something wrong. A number never gets a second
 * meaning.
 *
 * <pre>
 *   fields  number of fields (4)  fields in the order of their numbers
 *   field   number (4)  size (4)  value
 * </pre>
 */
public final class Fields {
  /** No fields. */
  public static final Fields NONE = new Fields(new int[0], new Bytes[0]);

  /** Lowest number of a field that a reader must understand. */
  public static final int FIRST_REQUIRED = 1_000;

  private static final int MAX_FIELDS = 256;

  /**
   * The numbers in ascending order. Each request of a client has fields, so a map costs too much.
   */
  private final int[] numbers;

  private final Bytes[] values;

  private Fields(int[] numbers, Bytes[] values) {
    this.numbers = numbers;
    this.values = values;
  }

  /** Returns these fields and another one, which replaces a field with the same number. */
  public Fields with(int number, Bytes value) {
    int found = Arrays.binarySearch(numbers, number);
    if (found >= 0) {
      return without(number).with(number, value);
    }
    if (number < 1 || numbers.length == MAX_FIELDS) {
      throw new IllegalArgumentException("cannot add the field " + number + " to " + this);
    }
    int at = -found - 1;
    Fields more = resized(numbers.length + 1, at, at + 1);
    more.numbers[at] = number;
    more.values[at] = value;
    return more;
  }

  /** Returns these fields without the one with this number. */
  public Fields without(int number) {
    int at = Arrays.binarySearch(numbers, number);
    return at < 0 ? this : resized(numbers.length - 1, at + 1, at);
  }

  /** Returns a copy in which the fields from one position on have moved to another. */
  private Fields resized(int count, int from, int to) {
    Fields copy = new Fields(Arrays.copyOf(numbers, count), Arrays.copyOf(values, count));
    System.arraycopy(numbers, from, copy.numbers, to, count - to);
    System.arraycopy(values, from, copy.values, to, count - to);
    return copy;
  }

  /** Returns the value of a field, or null if it is missing. */
  public @Nullable Bytes get(int number) {
    int at = Arrays.binarySearch(numbers, number);
    return at < 0 ? null : values[at];
  }

  public boolean isEmpty() {
    return numbers.length == 0;
  }

  /** Returns whether a reader must understand one of these fields. */
  public boolean hasRequired() {
    return !isEmpty() && numbers[numbers.length - 1] >= FIRST_REQUIRED;
  }

  /**
   * Checks that the reader knows all required fields.
   *
   * @param subject name of the content in the error message
   * @param known numbers of the fields that the reader knows
   * @throws IllegalArgumentException if there is another required field
   */
  public void requireKnown(String subject, int... known) {
    OptionalInt unknown = unknownRequired(known);
    if (unknown.isPresent()) {
      throw new IllegalArgumentException(subject + " has the required field " + unknown.getAsInt()
          + ", which only a later release of Quorate knows: upgrade to that release");
    }
  }

  /** Returns the number of the first required field that is not among the known ones. */
  public OptionalInt unknownRequired(int... known) {
    for (int number : numbers) {
      if (!isReadable(number, known)) {
        return OptionalInt.of(number);
      }
    }
    return OptionalInt.empty();
  }

  private static boolean isReadable(int number, int[] known) {
    for (int each : known) {
      if (each == number) {
        return true;
      }
    }
    return number < FIRST_REQUIRED;
  }

  /** Writes these fields. */
  public WireWriter writeTo(WireWriter out) {
    out.putInt(numbers.length);
    for (int i = 0; i < numbers.length; i++) {
      out.putInt(numbers[i]).putSized(values[i]);
    }
    return out;
  }

  void writeTo(ByteBuffer target) {
    target.putInt(numbers.length);
    for (int i = 0; i < numbers.length; i++) {
      values[i].writeTo(target.putInt(numbers[i]).putInt(values[i].size()));
    }
  }

  /** Returns the number of bytes that {@link #writeTo} writes. */
  int size() {
    int size = Integer.BYTES;
    for (Bytes value : values) {
      size += 2 * Integer.BYTES + value.size();
    }
    return size;
  }

  /**
   * Returns the position after the fields that begin at this one, without allocating. Returns -1 if
   * they must be read, because something may be wrong with them.
   */
  static int skip(Bytes bytes, int start, int[] known) {
    int lastLong = bytes.size() - Long.BYTES;
    int count = start > lastLong ? -1 : (int) (bytes.getLong(start) >> 32);
    if (count < 0 || count > MAX_FIELDS) {
      return -1;
    }
    int position = start + Integer.BYTES;
    for (int last = 0; count > 0 && position <= lastLong; count--) {
      long head = bytes.getLong(position);
      int number = (int) (head >> 32);
      int size = (int) head;
      if (number <= last || !isReadable(number, known) || size < 0 || size > lastLong - position) {
        return -1;
      }
      last = number;
      position += Long.BYTES + size;
    }
    return count == 0 ? position : -1;
  }

  /** Reads fields, known or not. The caller then calls {@link #requireKnown}. */
  public static Fields read(WireReader in) {
    int count = in.getInt();
    if (count == 0) {
      return NONE;
    }
    if (count < 0 || count > MAX_FIELDS) {
      throw new IllegalArgumentException(
          "there cannot be " + count + " fields, but at most " + MAX_FIELDS);
    }
    int[] numbers = new int[count];
    Bytes[] values = new Bytes[count];
    for (int i = 0; i < count; i++) {
      int last = i == 0 ? 0 : numbers[i - 1];
      int number = in.getInt();
      if (number <= last) {
        throw new IllegalArgumentException("the field " + number + " cannot follow " + last);
      }
      numbers[i] = number;
      values[i] = in.getSized();
    }
    return new Fields(numbers, values);
  }

  /** Returns these fields as bytes, which are empty if there are no fields. */
  public Bytes toBytes() {
    return isEmpty() ? Bytes.EMPTY : writeTo(new WireWriter()).toBytes();
  }

  /** Returns the fields that {@link #toBytes} wrote, known or not. */
  public static Fields fromBytes(Bytes bytes, String subject) {
    WireReader in = new WireReader(bytes, subject);
    Fields fields = bytes.isEmpty() ? NONE : read(in);
    in.end();
    return fields;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Fields that
        && Arrays.equals(numbers, that.numbers)
        && Arrays.equals(values, that.values);
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(numbers) + Arrays.hashCode(values);
  }

  @Override
  public String toString() {
    return "fields " + Arrays.toString(numbers);
  }
}
