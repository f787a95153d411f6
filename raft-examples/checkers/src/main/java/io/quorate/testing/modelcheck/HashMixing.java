// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.modelcheck;

/** Hash functions that let every input bit influence all output bits. */
final class HashMixing {
  private HashMixing() {}

  /** Maps each long to a different one (the finalizer of SplitMix64). */
  static long mix(long value) {
    long mixed = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 31);
  }

  /** Returns a hash of the numbers. Different odd factors give independent hashes. */
  static long hash(int[] numbers, long factor) {
    long hash = numbers.length;
    for (int number : numbers) {
      hash = (hash + number + 1) * factor;
      hash ^= hash >>> 29;
    }
    return mix(hash);
  }
}
