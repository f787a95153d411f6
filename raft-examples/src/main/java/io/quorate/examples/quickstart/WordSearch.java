// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.quickstart;

import io.quorate.Changes;
import io.quorate.CompactedException;
import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;

/** Finds words by their beginning. The words come from a cluster that counts them. */
final class WordSearch {
  private final NavigableSet<String> words = new TreeSet<>();
  private String cursor = Changes.START; // If your index is on a disk, store this with it.

  /** Waits for new words and adds them. Call this method again and again. */
  void update(RaftNode<String, Long> node, WordCounts counts) {
    try {
      var changes = node.changes(cursor).join();
      changes.entries().forEach(entry -> words.add(entry.command()));
      cursor = changes.cursor();
    } catch (CompletionException e) {
      if (!(e.getCause() instanceof CompactedException)) {
        throw e;
      }
      // The log lacks the next words, or has another history, so begin with the present state.
      var state = node.readIndexed(counts::words, ReadConsistency.LINEARIZABLE).join();
      words.clear();
      words.addAll(state.value());
      cursor = state.cursor();
    }
  }

  NavigableSet<String> startingWith(String beginning) {
    return words.subSet(beginning, true, beginning + Character.MAX_VALUE, true);
  }
}
