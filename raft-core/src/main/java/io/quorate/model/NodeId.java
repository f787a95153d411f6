// SPDX-License-Identifier: Apache-2.0
package io.quorate.model;

import static java.util.Objects.requireNonNull;

import java.util.regex.Pattern;

/**
 * The name of a server. You choose it, and should never use it for another server later.
 *
 * <p>The name is independent of the address. So a server can move to another host, and its votes
 * and acknowledgements stay valid.
 *
 * @param value 1 to 64 letters, digits, '.', '_' and '-'; the first one is a letter or a digit
 */
public record NodeId(String value) implements Comparable<NodeId> {
  private static final Pattern LEGAL = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

  public NodeId {
    requireNonNull(value, "node id");
    if (!LEGAL.matcher(value).matches()) {
      throw new IllegalArgumentException(
          "node id \"" + value + "\" must consist of 1 to 64 letters, digits, '.', '_' and '-',"
              + " and begin with a letter or a digit");
    }
    // All groups then share one text, which equals need not read.
    value = value.intern();
  }

  /** Returns the id with this name. */
  public static NodeId of(String value) {
    return new NodeId(value);
  }

  @Override
  public int compareTo(NodeId other) {
    return value.compareTo(other.value);
  }

  @Override
  public String toString() {
    return value;
  }
}
