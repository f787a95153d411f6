// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import static io.quorate.testing.contract.Assertions.assertTrue;

import io.quorate.message.Message;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import io.quorate.testing.contract.TransportContract.Fixture;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** The servers of one check of {@link TransportContract}. */
final class TransportRig implements Closeable {
  static final NodeId A = NodeId.of("a");
  static final NodeId B = NodeId.of("b");
  static final NodeId C = NodeId.of("c");

  static final ClusterNumber CLUSTER = new ClusterNumber(1, 2);
  static final ClusterConfiguration MEMBERS = ClusterConfiguration.ofVoters(List.of(A, B, C));

  static final long RESEND_MILLIS = 20;
  private static final GroupId PROBE_GROUP = SampleMessages.LAST_GROUP;

  /** Number of groups that the checks use besides {@link #PROBE_GROUP}. */
  private static final int GROUPS = 6;

  private final Fixture fixture;
  private final Duration waitTimeout;
  private final List<Station> stations = new ArrayList<>();

  TransportRig(Fixture fixture) {
    this(fixture, Duration.ofSeconds(30));
  }

  /** Creates a rig that repeats a message for this time. */
  TransportRig(Fixture fixture, Duration waitTimeout) {
    this.waitTimeout = waitTimeout;
    this.fixture = fixture;
  }

  Fixture fixture() {
    return fixture;
  }

  Station start(NodeId self) throws Exception {
    return start(fixture.transport(self));
  }

  Station start(Transport transport) throws Exception {
    return start(transport, (station, message) -> {});
  }

  /** Starts a server that processes each message with this code before its inbox stores it. */
  Station start(NodeId self, BiConsumer<Station, Message> first) throws Exception {
    Station station = start(fixture.transport(self), first);
    assertTrue(
        station.self().equals(self), "the transport of " + self + " has the id " + station.self());
    return station;
  }

  private Station start(Transport transport, BiConsumer<Station, Message> first) throws Exception {
    return start(transport, memberView(transport.self()), first);
  }

  private Station start(Transport transport, ClusterView view, BiConsumer<Station, Message> first)
      throws Exception {
    Station station = new Station(transport, view, first);
    stations.add(station);
    station.update(view);
    transport.start(station.inbox);
    return station;
  }

  /** Starts a server with this view of its cluster. */
  Station start(ClusterView view) throws Exception {
    return start(fixture.transport(view.self()), view, (station, message) -> {});
  }

  /** Returns the view of a member of the cluster. */
  static ClusterView memberView(NodeId self) {
    return new ClusterView(self, CLUSTER, 0, MEMBERS);
  }

  CompletableFuture<Void> inThread(Runnable body) {
    return CompletableFuture.runAsync(body, task -> new Thread(task, "sender").start());
  }

  /** Closes all servers. Fails if one of them got a message that it should not get. */
  @Override
  public void close() throws IOException {
    stations.forEach(Station::close);
    fixture.close();
    stations.forEach(station -> station.inbox.assertNoViolation());
  }

  /** An action that may need several attempts. */
  interface Attempt {
    boolean succeeds() throws Exception;
  }

  /** A started transport and its received messages. */
  final class Station {
    private final Transport transport;
    private final ClusterView view;
    private final Inbox inbox;

    private Station(Transport transport, ClusterView view, BiConsumer<Station, Message> first) {
      this.transport = transport;
      this.view = view;
      this.inbox = new Inbox(transport.self(), message -> first.accept(this, message));
    }

    NodeId self() {
      return transport.self();
    }

    Transport transport() {
      return transport;
    }

    /** Sets the view of all groups. */
    void update(ClusterView newView) {
      for (long group = 0; group < GROUPS; group++) {
        transport.update(new GroupId(group), newView);
      }
      transport.update(PROBE_GROUP, newView);
    }

    /** Returns the view with which the server started. */
    ClusterView view() {
      return view;
    }

    Inbox inbox() {
      return inbox;
    }

    void send(Message message) {
      transport.send(List.of(message));
    }

    /** Sends a message again and again until the attempt succeeds. */
    void sendUntil(Message message, Attempt attempt) throws Exception {
      sendUntil(List.of(message), attempt, () -> message + " never arrived");
    }

    void sendUntil(List<Message> batch, Attempt attempt, Supplier<String> failure)
        throws Exception {
      long begin = System.nanoTime();
      transport.send(batch);
      while (!attempt.succeeds()) {
        if (System.nanoTime() - begin >= waitTimeout.toNanos()) {
          throw new AssertionError(failure.get());
        }
        transport.send(batch);
      }
    }

    /** Returns this size of a payload, or the limit that the transport declares if that is less. */
    int limit(int bytes) {
      return (int) Math.min(bytes, transport.maxEntryBytes());
    }

    /** Sends a message until it arrives at the target. */
    void sendUntilArrived(Message message, Station target) throws Exception {
      sendUntil(message, () -> target.inbox.poll(message::equals, RESEND_MILLIS) != null);
    }

    /** Sends a message until it arrives, and returns the messages that arrived before it. */
    List<Message> collectUntilArrived(Message message, Station target) throws Exception {
      List<Message> before = new ArrayList<>();
      sendUntil(
          message,
          () -> target.inbox.poll(
                  arrived -> {
                    boolean last = arrived.equals(message);
                    if (!last && !arrived.group().equals(PROBE_GROUP)) {
                      before.add(arrived);
                    }
                    return last;
                  },
                  RESEND_MILLIS)
              != null);
      return before;
    }

    /** Waits until messages arrive at the target. */
    void connect(Station target) throws Exception {
      sendUntilArrived(SampleMessages.numbered(self(), target.self(), PROBE_GROUP, 1), target);
    }

    /** Checks that the messages of a group arrived in the order of their numbers. */
    void assertRising(GroupId group, List<Message> arrived) {
      long number = 0;
      for (Message message : arrived) {
        if (message.group().equals(group)) {
          assertTrue(message.term() >= number, message + " arrived after number " + number);
          number = message.term();
        }
      }
      assertTrue(number > 0, "no message of " + group + " arrived at " + self());
    }

    void close() {
      transport.close();
      inbox.transportIsClosed();
    }
  }
}
