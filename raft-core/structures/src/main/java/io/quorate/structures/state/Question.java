// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import java.util.List;

/** A read of the state. A watch waits until the number of its {@link Result} changes. */
public sealed interface Question {
  /** The number is the token of the claim, {@link #WAITING} or {@link #ENDED}. */
  record ClaimState(ClaimId id) implements Question {
    public static final long WAITING = 0;
    public static final long ENDED = -1;
  }

  /** The number is the token of the holder, or 0 for a free lock. The value is its label. */
  record Holder(LockName lock) implements Question {}

  /** The number is that of the waiters. */
  record QueueLength(LockName lock) implements Question {}

  /** The number is the value of the counter. */
  record CounterValue(String counter) implements Question {
    public CounterValue {
      Bounds.name(counter);
    }
  }

  /** The number is the version of the key. The value is null if the key is absent. */
  record Lookup(MapKey key) implements Question {}

  /** The status is YES if the key is present. */
  record Contains(MapKey key) implements Question {}

  /** The number is that of the entries. */
  record Size(String map) implements Question {
    public Size {
      Bounds.name(map);
    }
  }

  /** The result lists the first keys that sort after a key, which may be empty. */
  record Keys(String map, String after, int limit) implements Question {
    public Keys {
      Bounds.name(map);
      Bounds.keyOrEmpty(after);
      Bounds.page(limit);
    }
  }

  /** The value is a {@link Page} of the first entries after a key. It is the last one if empty. */
  record Entries(String map, String prefix, String after) implements Question {
    public Entries {
      Bounds.name(map);
      Bounds.keyOrEmpty(prefix);
      Bounds.keyOrEmpty(after);
    }
  }

  /**
   * The value is a {@link Page} with the present states of keys that have changed since a cursor,
   * and the number is the next cursor. The status is NO if the server does not know the changes. A
   * watch that knows the cursor may sleep through the changes of other keys.
   */
  record Changes(String map, String prefix, long cursor) implements Question {
    public Changes {
      Bounds.name(map);
      Bounds.keyOrEmpty(prefix);
    }
  }

  /** The result lists those of the tokens that no holder has. */
  record EndedTokens(List<Long> fences) implements Question {
    public EndedTokens {
      Bounds.range("the number of tokens", fences.size(), 1, Bounds.MAX_BATCH);
      fences = List.copyOf(fences);
    }
  }

  /** The value is one {@link Page} with all entries of a prefix, or the status is OVER_LIMIT. */
  record AllEntries(String map, String prefix) implements Question {
    public AllEntries {
      Bounds.name(map);
      Bounds.keyOrEmpty(prefix);
    }
  }

  /** The value is a list with the {@code HeldLock} of a lock, which is empty for a free one. */
  record HolderDetails(LockName lock) implements Question {}

  /** The value lists the {@code HeldLock}s of the first names after a name, which may be empty. */
  record Holders(boolean ofElections, String after, int limit) implements Question {
    public Holders {
      Bounds.keyOrEmpty(after);
      Bounds.page(limit);
    }
  }

  /** The result lists the first maps with entries after a name, which may be empty. */
  record MapNames(String after, int limit) implements Question {
    public MapNames {
      Bounds.keyOrEmpty(after);
      Bounds.page(limit);
    }
  }

  /** A wait until the answer to a question has another number than the known one. */
  record Watch(Question question, long known) {}
}
