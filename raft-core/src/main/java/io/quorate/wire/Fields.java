// SPDX-License-Identifier: Apache-2.0
package io.quorate.wire;

import io.quorate.model.Bytes;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.TreeMap;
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
  public static final Fields NONE = new Fields(new TreeMap<>());

  /** Lowest number of a field that a reader must understand. */
  public static final int FIRST_REQUIRED = 1_000;

  private static final int MAX_FIELDS = 256;

  private final NavigableMap<Integer, Bytes> values;

  private Fields(NavigableMap<Integer, Bytes> values) {
    this.values = values;
  }

  /** Returns these fields and another one, which replaces a field with the same number. */
  public Fields with(int number, Bytes value) {
    NavigableMap<Integer, Bytes> more = new TreeMap<>(values);
    more.put(number, value);
    if (number < 1 || more.size() > MAX_FIELDS) {
      throw new IllegalArgumentException("cannot add the field " + number + " to " + this);
    }
    return new Fields(more);
  }

  /** Returns these fields without the one with this number. */
  public Fields without(int number) {
    NavigableMap<Integer, Bytes> fewer = new TreeMap<>(values);
    fewer.remove(number);
    return new Fields(fewer);
  }

  /** Returns the value of a field, or null if it is missing. */
  public @Nullable Bytes get(int number) {
    return values.get(number);
  }

  public boolean isEmpty() {
    return values.isEmpty();
  }

  /** Returns whether a reader must understand one of these fields. */
  public boolean hasRequired() {
    return !values.isEmpty() && values.lastKey() >= FIRST_REQUIRED;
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
    if (!hasRequired()) {
      return OptionalInt.empty();
    }
    return values.tailMap(FIRST_REQUIRED).keySet().stream()
        .mapToInt(Integer::intValue)
        .filter(number -> Arrays.stream(known).noneMatch(each -> each == number))
        .findFirst();
  }

  /** Writes these fields. */
  public WireWriter writeTo(WireWriter out) {
    return out.putList(
        values.entrySet(), field -> out.putInt(field.getKey()).putSized(field.getValue()));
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
    NavigableMap<Integer, Bytes> values = new TreeMap<>();
    for (int last = 0; values.size() < count; last = values.lastKey()) {
      int number = in.getInt();
      if (number <= last) {
        throw new IllegalArgumentException("the field " + number + " cannot follow " + last);
      }
      values.put(number, in.getSized());
    }
    return new Fields(values);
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
    return other instanceof Fields that && values.equals(that.values);
  }

  @Override
  public int hashCode() {
    return values.hashCode();
  }

  @Override
  public String toString() {
    return "fields " + values.keySet();
  }
}
