// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.modelcheck;

import io.quorate.core.api.CoreOptions;
import io.quorate.model.NodeId;
import io.quorate.testing.invariant.InvariantViolation;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Computes how one server reacts to an event, and remembers the result.
 *
 * <p>The reaction depends only on the server's state and the event, so a real core computes it only
 * once. A single server has far fewer states than a cluster. Nearly all steps of a search are
 * therefore looked up here.
 */
final class ServerSteps {
  /** Number of servers kept in memory. The search soon continues from their states. */
  private static final int MAX_RECENT = 1 << 12;

  /** Reaction of a server to an event. */
  static final class Step {
    /** Number of the server's new state. */
    final int next;

    /** The sent messages. */
    final List<CheckedServer.Sent> sent;

    /** Numbers of the events in which the sent messages arrive. */
    final int[] arrivals;

    /** Numbers of the observations. */
    final int[] observations;

    /** Property that this server violated by itself, or null. */
    final @Nullable InvariantViolation violation;

    Step(
        int next,
        List<CheckedServer.Sent> sent,
        int[] arrivals,
        int[] observations,
        @Nullable InvariantViolation violation) {
      this.next = next;
      this.sent = sent;
      this.arrivals = arrivals;
      this.observations = observations;
      this.violation = violation;
    }
  }

  private final CoreOptions options;
  private final ToIntFunction<ServerEvent> events;
  private final ToIntFunction<Observation> observations;
  private final Interner<ByteBuffer> forms = new Interner<>();
  private final List<ServerState> states = new ArrayList<>();
  private final LongIntMap known = new LongIntMap();
  private final List<Step> steps = new ArrayList<>();
  private final Map<Integer, CheckedServer> recent = new LinkedHashMap<>() {
    private static final long serialVersionUID = 1;

    @Override
    protected boolean removeEldestEntry(Map.Entry<Integer, CheckedServer> eldest) {
      return size() > MAX_RECENT;
    }
  };

  /**
   * Creates an empty cache.
   *
   * @param events returns the number of an event
   * @param observations returns the number of an observation
   */
  ServerSteps(
      CoreOptions options,
      ToIntFunction<ServerEvent> events,
      ToIntFunction<Observation> observations) {
    this.options = options;
    this.events = events;
    this.observations = observations;
  }

  /** Returns the server state with the given number. */
  ServerState state(int number) {
    return states.get(number);
  }

  /** Returns the number of different server states. */
  int size() {
    return states.size();
  }

  /** Returns the number of different server steps. */
  int steps() {
    return steps.size();
  }

  /** Starts a server from a disk. */
  Step start(NodeId id, CheckedServer.DiskState disk) {
    return finish(new CheckedServer(id, options, disk), id, null, null, false, disk);
  }

  /**
   * Returns the reaction of a server to an event.
   *
   * @param state number of the server's state
   * @param number number of the event, below 2^24
   * @param late whether the server's writes wait
   */
  Step step(int state, ServerEvent event, int number, boolean late) {
    long key = ((long) state << 25) | (number << 1) | (late ? 1 : 0);
    int step = known.get(key);
    if (step == LongIntMap.NONE) {
      step = steps.size();
      steps.add(compute(state, event, late));
      known.put(key, step);
    }
    return steps.get(step);
  }

  private Step compute(int number, ServerEvent event, boolean late) {
    ServerState state = states.get(number);
    if (event instanceof ServerEvent.Restart) {
      return start(state.id(), state.disk());
    }
    CheckedServer server = recent.remove(number);
    if (server == null) {
      server = replay(state);
    }
    try {
      server.handle(event, late);
      return finish(server, state.id(), state, event, late, state.startDisk());
    } catch (InvariantViolation e) {
      return done(number, server, e);
    }
  }

  private Step finish(
      CheckedServer server,
      NodeId id,
      @Nullable ServerState from,
      @Nullable ServerEvent event,
      boolean late,
      CheckedServer.DiskState startDisk) {
    int next = forms.number(ByteBuffer.wrap(server.canonicalForm()));
    if (next == states.size()) {
      states.add(ServerState.of(id, server, from, event, late, startDisk));
    }
    recent.put(next, server);
    return done(next, server, null);
  }

  private Step done(int next, CheckedServer server, @Nullable InvariantViolation violation) {
    List<CheckedServer.Sent> sent = server.takeSent();
    return new Step(
        next,
        sent,
        sent.stream()
            .mapToInt(message -> events.applyAsInt(new ServerEvent.Receive(message.message())))
            .toArray(),
        server.takeObservations().stream().mapToInt(observations).toArray(),
        violation);
  }

  private CheckedServer replay(ServerState state) {
    Deque<ServerState> path = new ArrayDeque<>();
    for (ServerState at = state; at.from() != null; at = at.from()) {
      path.addFirst(at);
    }
    CheckedServer server = new CheckedServer(state.id(), options, state.startDisk());
    for (ServerState at : path) {
      if (at.event() != null) {
        server.handle(at.event(), at.late());
      }
    }
    server.takeSent();
    server.takeObservations();
    return server;
  }
}
