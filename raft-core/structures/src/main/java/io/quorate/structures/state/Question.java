// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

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
      if (!after.isEmpty()) {
        Bounds.key(after);
      }
      Bounds.page(limit);
    }
  }

  /** A wait until the answer to a question has another number than the known one. */
  record Watch(Question question, long known) {}
}
