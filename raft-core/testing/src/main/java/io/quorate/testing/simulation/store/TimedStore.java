// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.store;

import io.quorate.Entry;
import io.quorate.TimedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A store whose commands set timers: most within a few election timeouts, some in the past, and
 * some so distant that no run reaches them. The hash says which ones have fired, when, and between
 * which commands.
 */
final class TimedStore extends KeyedStore implements TimedStateMachine<StoreCommand, Object> {
  private static final int MAX_TIMEOUTS = 8;
  private static final long DISTANT_MILLIS = Duration.ofDays(365).toMillis();

  private final long electionMillis;
  private final TreeSet<Long> deadlines = new TreeSet<>();
  private long timerHash;

  TimedStore(long electionMillis) {
    this.electionMillis = electionMillis;
  }

  @Override
  public Object apply(Entry<StoreCommand> entry) {
    SplittableRandom random =
        new SplittableRandom(entry.index() + entry.command().hashCode());
    long now = entry.time().toEpochMilli();
    switch (random.nextInt(16)) {
      case 0 -> deadlines.add(now - random.nextLong(2));
      case 1 -> deadlines.add(now - now % DISTANT_MILLIS + 2 * DISTANT_MILLIS);
      case 2 -> deadlines.pollFirst();
      case 3, 4, 5 -> deadlines.add(now + random.nextLong(MAX_TIMEOUTS * electionMillis));
      default -> {}
    }
    return super.apply(entry);
  }

  @Override
  public @Nullable Instant nextDeadline() {
    return deadlines.isEmpty() ? null : Instant.ofEpochMilli(deadlines.first());
  }

  /** Handles only one timer, so that the library must call again if several are due. */
  @Override
  public void onTime(Instant now) {
    long deadline = deadlines.first();
    deadlines.remove(deadline);
    timerHash = mix(timerHash + super.hash(), now.toEpochMilli() - deadline);
  }

  @Override
  long hash() {
    return super.hash() * 31 + timerHash;
  }

  @Override
  public Capture snapshot() {
    Capture store = super.snapshot();
    long captured = timerHash;
    List<Long> deadlinesNow = List.copyOf(deadlines);
    return out -> {
      store.writeTo(out);
      DataOutputStream data = new DataOutputStream(out);
      data.writeLong(captured);
      data.writeInt(deadlinesNow.size());
      for (long deadline : deadlinesNow) {
        data.writeLong(deadline);
      }
    };
  }

  @Override
  public void restore(InputStream in) throws IOException {
    super.restore(in);
    DataInputStream data = new DataInputStream(in);
    timerHash = data.readLong();
    deadlines.clear();
    for (int left = data.readInt(); left > 0; left--) {
      deadlines.add(data.readLong());
    }
  }
}
