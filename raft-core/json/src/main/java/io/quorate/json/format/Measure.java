// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import io.quorate.runtime.hook.StateSize;

/**
 * The digest of a state, and what its walk has found besides.
 *
 * @param bytes a rough size of the JSON
 * @param hasKotlinDeque whether a restored copy may have another digest
 */
public record Measure(long digest, long bytes, HeapCount heap, boolean hasKotlinDeque) {
  /** Returns the least heap for the state, its JSON, its restored copy, and the images of both. */
  long ofWholeCheck() {
    return bytes + (heap.bytes() + heap.imageBytes()) * 8 / 5;
  }

  /**
   * Returns the size of a state whose snapshots get the whole check, with this much heap in
   * indexes.
   */
  public StateSize withWholeCheck(long indexBytes) {
    return new StateSize(bytes, heap.bytes() + indexBytes, ofWholeCheck() * 3 / 2 + indexBytes);
  }

  /** Returns the size of a state whose snapshots read a frozen state. */
  public StateSize withStreamedCheck(long indexBytes, boolean needsWholeCopy) {
    long live = heap.bytes() + indexBytes;
    return new StateSize(
        bytes, live, live * 3 / 2 + heap.savedBytes() + (needsWholeCopy ? heap.bytes() : 0));
  }
}
