// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

/**
 * The id of one attempt to get a lock. It is never used for a second attempt.
 *
 * @param owner random number of the process
 * @param number number of the attempt within that process
 */
public record ClaimId(long owner, long number) implements Comparable<ClaimId> {
  static ClaimId read(Decoder in) {
    return new ClaimId(in.number(), in.number());
  }

  Encoder write(Encoder out) {
    return out.number(owner).number(number);
  }

  @Override
  public int compareTo(ClaimId other) {
    int order = Long.compare(owner, other.owner);
    return order != 0 ? order : Long.compare(number, other.number);
  }
}
