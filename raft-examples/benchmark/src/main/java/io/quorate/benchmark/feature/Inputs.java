// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** The sizes of all rows. Each list has the small input first. */
@SuppressWarnings("ImmutableEnumChecker") // The lists are unmodifiable.
enum Inputs {
  FIRST("abcdefghij", 100, 100_000, 1000, 300_000, 1000, 64, 100, 100_000, 1000, 1024, 100),
  /**
   * Other sizes and a text beyond ASCII, which show whether a gain holds only for the first set.
   */
  SECOND("Zürich \"東京\"", 170, 60_000, 2500, 180_000, 600, 40, 350, 70_000, 400, 640, 60),
  /** Sizes that only show that the benchmark works. */
  TRIAL("trial", 100, 1000, 10, 100, 3, 2, 10, 100, 10, 10, 2);

  private final String alphabet;
  final List<Integer> valueBytes;
  final List<Integer> objects;
  final List<Integer> subscribers;
  final List<Integer> callers;
  final List<Integer> keys;
  final List<Integer> rows;
  final int largeMebibytes;
  final int manyGroups;

  Inputs(
      String alphabet,
      int smallBytes,
      int largeBytes,
      int fewObjects,
      int manyObjects,
      int manySubscribers,
      int manyCallers,
      int fewKeys,
      int manyKeys,
      int manyRows,
      int largeMebibytes,
      int manyGroups) {
    this.alphabet = alphabet;
    this.valueBytes = List.of(smallBytes, largeBytes);
    this.objects = List.of(fewObjects, manyObjects);
    this.subscribers = List.of(1, manySubscribers);
    this.callers = List.of(1, manyCallers);
    this.keys = List.of(fewKeys, manyKeys);
    this.rows = List.of(1, manyRows);
    this.largeMebibytes = largeMebibytes;
    this.manyGroups = manyGroups;
  }

  /** Returns a text that has about so many bytes in UTF-8. */
  String text(int bytes) {
    return alphabet.repeat(Math.max(1, bytes / alphabet.getBytes(StandardCharsets.UTF_8).length));
  }
}
