// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.TimedStateMachine;
import io.quorate.examples.bench.engine.ChildMain;
import io.quorate.model.Bytes;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Counter} beside timers and watches that have nothing to do with its commands. Each timer
 * fires once an hour. Each watch looks up a key of its own, and never finds what it waits for.
 */
final class WaitingState implements TimedStateMachine<Bytes, Bytes> {
  private static final int TIMERS = 100_000;
  private static final int WATCHES = 10_000;
  private static final Duration PERIOD = Duration.ofHours(1);

  private final Counter counter = new Counter();
  private final PriorityQueue<Instant> timers = new PriorityQueue<>();
  private final Map<String, Long> versions = new HashMap<>();

  WaitingState() {
    for (int i = 0; i < WATCHES; i++) {
      versions.put("key " + i, 0L);
    }
  }

  /** Starts the watches. One that ends would falsify the result, so it ends the process. */
  void watchOn(RaftNode<?, ?> node) {
    for (String key : versions.keySet()) {
      CompletableFuture<?> unused = node.readWhen(
              () -> Optional.ofNullable(versions.get(key)).filter(version -> version > 0), PERIOD)
          .whenComplete((version, failure) ->
              ChildMain.fail(new IllegalStateException("a watch has ended", failure)));
    }
  }

  @Override
  public Bytes apply(Entry<Bytes> entry) {
    while (timers.size() < TIMERS) {
      timers.add(entry.time().plus(PERIOD.multipliedBy(timers.size() + 1L).dividedBy(TIMERS)));
    }
    return Bytes.wrap(counter.apply());
  }

  @Override
  public @Nullable Instant nextDeadline() {
    return timers.peek();
  }

  @Override
  public void onTime(Instant now) {
    while (!timers.element().isAfter(now)) {
      timers.add(timers.remove().plus(PERIOD));
    }
  }

  @Override
  public Capture snapshot() {
    long count = counter.count();
    Instant[] copy = timers.toArray(new Instant[0]);
    return out -> {
      ByteBuffer bytes = ByteBuffer.allocate((2 + copy.length) * Long.BYTES);
      bytes.putLong(count).putLong(copy.length);
      for (Instant timer : copy) {
        bytes.putLong(timer.toEpochMilli());
      }
      out.write(bytes.array());
    };
  }

  @Override
  public void restore(InputStream in) throws IOException {
    DataInputStream data = new DataInputStream(in);
    counter.restore(data.readLong());
    timers.clear();
    for (long left = data.readLong(); left > 0; left--) {
      timers.add(Instant.ofEpochMilli(data.readLong()));
    }
  }
}
