// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.simulation;

import io.quorate.Entry;
import io.quorate.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/** A table of leases. The result of a command tells whether the client has the lease now. */
final class Leases implements StateMachine<Acquire, Boolean> {
  /**
   * A lease, which may have expired.
   *
   * @param until end of the lease, in nanoseconds since 1970
   */
  record Lease(String owner, long until) {}

  /**
   * The whole state. Two servers with equal states give the same results for all later commands.
   *
   * @param now latest time that the table has seen
   */
  record State(long now, Map<String, Lease> leases) {}

  private final ToLongFunction<Acquire> clock;
  private final Map<String, Lease> leases = new TreeMap<>();
  private long now;

  private Leases(ToLongFunction<Acquire> clock) {
    this.clock = clock;
  }

  /**
   * Returns a table with a bug: each server uses its own clock when it applies a command. So the
   * same lease ends at a different time on each server, and their results may differ.
   */
  static Leases byClockOfServer() {
    return new Leases(_ -> nanosSince1970());
  }

  /** Returns a correct table. It takes the time from the command, which is equal on all servers. */
  static Leases byTimeInCommand() {
    return new Leases(Acquire::askedAt);
  }

  private static long nanosSince1970() {
    Instant instant = Instant.now();
    return TimeUnit.SECONDS.toNanos(instant.getEpochSecond()) + instant.getNano();
  }

  @Override
  public Boolean apply(Entry<Acquire> entry) {
    Acquire request = entry.command();
    // The clocks of the clients differ. The table uses the latest time, so its time never goes
    // back.
    now = Math.max(now, clock.applyAsLong(request));
    Optional<String> holder = holder(request.name());
    boolean given = holder.isEmpty() || holder.get().equals(request.owner());
    if (given) {
      leases.put(request.name(), new Lease(request.owner(), now + request.nanos()));
    }
    return given;
  }

  /** Returns the owner of the lease at the time of the last command. */
  Optional<String> holder(String name) {
    return Optional.ofNullable(leases.get(name))
        .filter(lease -> lease.until() > now)
        .map(Lease::owner);
  }

  State state() {
    return new State(now, Map.copyOf(leases));
  }

  @Override
  public Capture snapshot() {
    State state = state();
    return out -> {
      DataOutputStream data = new DataOutputStream(out);
      data.writeLong(state.now());
      data.writeInt(state.leases().size());
      for (Map.Entry<String, Lease> lease : state.leases().entrySet()) {
        data.writeUTF(lease.getKey());
        data.writeUTF(lease.getValue().owner());
        data.writeLong(lease.getValue().until());
      }
    };
  }

  @Override
  public void restore(InputStream in) throws IOException {
    DataInputStream data = new DataInputStream(in);
    leases.clear();
    now = data.readLong();
    for (int left = data.readInt(); left > 0; left--) {
      leases.put(data.readUTF(), new Lease(data.readUTF(), data.readLong()));
    }
  }
}
