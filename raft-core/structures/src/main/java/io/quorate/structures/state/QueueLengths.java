// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import java.util.Arrays;

/** The length of the longest queue, in constant time, because each queue changes by one claim. */
final class QueueLengths {
  /** For each length, the number of queues that have at least that length. */
  private int[] atLeast = new int[16];

  private int longest;

  void onGrownTo(int length) {
    if (length == atLeast.length) {
      atLeast = Arrays.copyOf(atLeast, 2 * length);
    }
    atLeast[length]++;
    longest = Math.max(longest, length);
  }

  void onShrunkFrom(int length) {
    if (--atLeast[length] == 0) {
      longest = length - 1;
    }
  }

  int longest() {
    return longest;
  }
}
