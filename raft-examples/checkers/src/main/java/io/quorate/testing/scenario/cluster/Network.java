// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.InstallSnapshotResponse;
import io.quorate.model.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The network of a cluster: messages in flight in the order in which they were sent, held messages
 * and cut links.
 */
public final class Network {
  private record Hold(Link link, MessageFilter filter) {}

  private List<MessageInFlight> inFlight = new ArrayList<>();
  private final List<Hold> holds = new ArrayList<>();
  private final Set<Link> cuts = new HashSet<>();
  private final List<Message> sent = new ArrayList<>();
  private final Map<Link, AppendEntries> newestAppends = new HashMap<>();
  private final List<SnapshotInFlight> openSnapshots = new ArrayList<>();
  private final Deque<SnapshotInFlight> lostSnapshots = new ArrayDeque<>();

  /**
   * Sends a message of a core.
   *
   * @param stream the snapshot that the message transfers, or null
   */
  void send(Message message, @Nullable SnapshotInFlight stream) {
    sent.add(message);
    if (message instanceof AppendEntries append) {
      newestAppends.put(Link.of(message), append);
    }
    MessageInFlight sending = new MessageInFlight(message, false, stream);
    if (stream != null) {
      openSnapshots.add(stream);
    }
    if (cuts.stream().noneMatch(cut -> cut.carries(message))) {
      inFlight.add(sending);
    } else {
      lose(sending);
    }
  }

  /**
   * Loses a message that has left the network. If a snapshot is lost with it, the sender will be
   * told.
   */
  void lose(MessageInFlight message) {
    SnapshotInFlight stream = message.stream();
    if (stream != null) {
      stream.copyLost();
      fail(open -> open == stream && open.isLost());
    } else if (message.message() instanceof InstallSnapshotResponse response) {
      fail(open -> open.isAnsweredBy(response));
    }
  }

  /**
   * Loses the snapshots that a node has received but not yet answered. Called when the node
   * crashes.
   */
  void crashed(NodeId node) {
    fail(open -> open.hasArrivedAt(node));
  }

  private void fail(Predicate<SnapshotInFlight> which) {
    openSnapshots.stream().filter(which).forEach(lostSnapshots::addLast);
    openSnapshots.removeIf(which);
  }

  /** Removes and returns the next lost snapshot of which the sender does not know yet, or null. */
  @Nullable
  SnapshotInFlight nextLostSnapshot() {
    return lostSnapshots.pollFirst();
  }

  /** Stops the snapshot transfers from one node to another. */
  void cancelSnapshots(NodeId from, NodeId to) {
    Link link = new Link(from, to);
    openSnapshots.removeIf(open -> link.carries(open.message()));
    inFlight.removeIf(message ->
        message.stream() != null && !message.isInjected() && link.carries(message.message()));
  }

  /** Puts a message in flight that no core has sent. */
  void add(MessageInFlight message) {
    inFlight.add(message);
  }

  /** Returns the messages in flight, in the order in which they were sent. */
  public List<MessageInFlight> inFlight() {
    return inFlight;
  }

  /** Returns the messages that cores have sent since the last call of {@link #mark}. */
  public List<Message> sent() {
    return sent;
  }

  /** Forgets the messages that were sent so far. */
  public void mark() {
    sent.clear();
  }

  /** Returns the newest AppendEntries from one node to another, or null. */
  public @Nullable AppendEntries newestAppend(NodeId from, NodeId to) {
    return newestAppends.get(new Link(from, to));
  }

  /** Returns the messages in flight that match, at most {@code count} for each link. */
  public List<MessageInFlight> matching(Link link, MessageFilter filter, long count) {
    Map<Link, Long> found = new HashMap<>();
    List<MessageInFlight> matching = new ArrayList<>();
    for (MessageInFlight message : inFlight) {
      if (link.carries(message.message())
          && filter.matches(message.message())
          && found.merge(Link.of(message.message()), 1L, Long::sum) <= count) {
        matching.add(message);
      }
    }
    return matching;
  }

  /** Returns the first message that is not held and has a reachable receiver, or null. */
  @Nullable
  MessageInFlight firstFree(Predicate<NodeId> reachable) {
    for (MessageInFlight message : inFlight) {
      if (reachable.test(message.message().to()) && !isHeld(message.message())) {
        return message;
      }
    }
    return null;
  }

  private boolean isHeld(Message message) {
    return holds.stream()
        .anyMatch(hold -> hold.link().carries(message) && hold.filter().matches(message));
  }

  /** Removes a message that is being delivered. */
  void remove(MessageInFlight message) {
    inFlight.remove(message);
  }

  /** Loses messages. */
  public void drop(List<MessageInFlight> messages) {
    inFlight.removeAll(new HashSet<>(messages));
    messages.forEach(this::lose);
  }

  /** Adds a copy right behind each of these messages. */
  public void duplicate(List<MessageInFlight> messages) {
    Set<MessageInFlight> doubled = new HashSet<>(messages);
    List<MessageInFlight> all = new ArrayList<>();
    for (MessageInFlight message : inFlight) {
      all.add(message);
      if (doubled.contains(message)) {
        all.add(message.copy());
      }
    }
    inFlight = all;
  }

  /** Moves messages behind all others, as if they had been sent last. */
  public void delay(List<MessageInFlight> messages) {
    inFlight.removeAll(new HashSet<>(messages));
    inFlight.addAll(messages);
  }

  /** Keeps matching messages in flight, including messages that will be sent later. */
  public void hold(Link link, MessageFilter filter) {
    holds.add(new Hold(link, filter));
  }

  /** Releases the messages that were held with exactly this link. */
  public void release(Link link) {
    holds.removeIf(hold -> hold.link().equals(link));
  }

  /** Releases all held messages. */
  public void releaseAll() {
    holds.clear();
  }

  /** Cuts links. Messages in flight on these links are lost, and so are all later ones. */
  public void cut(Link link) {
    cuts.add(link);
    drop(matching(link, MessageFilter.ANY, Long.MAX_VALUE));
  }

  /** Repairs all links. */
  public void heal() {
    cuts.clear();
  }
}
