// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import io.netty.channel.EventLoop;
import io.quorate.message.Message;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.connection.FrameHandler;
import io.quorate.transport.netty.threads.EventLoopQueue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The links to all other servers. Any thread can send messages on them.
 *
 * <p>The links to peers are kept up. Another server has a link only while it is connected to this
 * one and has told its address. That link only carries the answers to the server.
 */
public final class Outgoing {
  private static final SafeLogger LOG = SafeLogger.of(Outgoing.class);

  /** Largest number of servers that are not peers and have told their addresses. */
  static final int MAX_LEARNED = 64;

  private final EventLoop loop;
  private final BiFunction<NodeId, NodeAddress, PeerLinks> linker;
  private final EventLoopQueue<List<Waiting>> batches;

  /** Links by server. Any thread may read the map, but only the event loop changes it. */
  private final Map<NodeId, PeerLinks> links = new ConcurrentHashMap<>();

  /** Limit for messages to servers without a link. The event loop may be about to make one. */
  private final ByteLimit unlinked = new ByteLimit(MessageWriter.MAX_SMALL_BYTES);

  // Confined to the event loop.
  private final Map<NodeId, Learned> learned = new HashMap<>();
  private final Map<NodeId, List<NodeAddress>> peers = new HashMap<>();
  private Map<NodeId, NodeAddress> given = Map.of();
  private final List<OutgoingLink> toFlush = new ArrayList<>();

  /**
   * The address that a connected server has told, and the group of its handshake.
   *
   * @param proved whether the server has proved that it belongs to the cluster
   */
  private record Learned(NodeAddress address, GroupId group, boolean proved) {}

  /** A message that waits for the event loop, and the limit that counts its bytes. */
  private record Waiting(Message message, long bytes, ByteLimit limit) {}

  /** Creates an object without links. The linker makes a link when one is needed. */
  public Outgoing(EventLoop loop, BiFunction<NodeId, NodeAddress, PeerLinks> linker) {
    this.loop = loop;
    this.linker = linker;
    this.batches = new EventLoopQueue<>(loop, this::write, this::flush, batch -> {});
  }

  /**
   * Sends or drops each message. The messages on one link keep their order. Messages that wait for
   * one link never displace those for another link. May be called by any thread.
   */
  public void send(List<Message> messages) {
    List<Waiting> batch = new ArrayList<>(messages.size());
    for (Message message : messages) {
      PeerLinks peer = links.get(message.to());
      ByteLimit limit = peer == null ? unlinked : peer.linkFor(message).limitFor(message);
      long bytes = MessageSizes.weight(message);
      if (limit.add(bytes)) {
        batch.add(new Waiting(message, bytes, limit));
      }
    }
    if (!batch.isEmpty()) {
      batches.add(batch);
    }
  }

  private void write(List<Waiting> batch) {
    for (Waiting waiting : batch) {
      waiting.limit().remove(waiting.bytes());
      try {
        write(waiting.message());
      } catch (Throwable e) {
        // There may be no memory for a large frame. The messages behind it need less.
        LOG.warn("lost a message to {}: {}", waiting.message().to(), FrameHandler.describe(e));
      }
    }
  }

  private void write(Message message) {
    PeerLinks peer = links.get(message.to());
    if (peer != null) {
      OutgoingLink link = peer.linkFor(message);
      if (link.write(message)) {
        toFlush.add(link);
      }
    }
  }

  private void flush() {
    for (OutgoingLink link : toFlush) {
      try {
        link.flush();
      } catch (Throwable e) {
        // The other links must not wait for memory that this one lacks.
        LOG.warn("lost some messages: {}", FrameHandler.describe(e));
      }
    }
    toFlush.clear();
  }

  /**
   * Changes the addresses of some servers. Keeps up links to peers, and ends the links to former
   * peers.
   *
   * @param changed addresses of each server, or an empty list if it is not a peer any more
   * @param newGiven addresses that the application has given
   */
  public void linkTo(Map<NodeId, List<NodeAddress>> changed, Map<NodeId, NodeAddress> newGiven) {
    onLoop(() -> {
      given = newGiven;
      changed.forEach((node, addresses) -> {
        if (addresses.isEmpty()) {
          peers.remove(node);
        } else {
          peers.put(node, addresses);
        }
        relink(node, "the node is no longer a peer");
      });
    });
  }

  /**
   * Notes that a server has connected to this one. So the server is up, and a link to it that is
   * kept up connects now instead of after its pause.
   *
   * @param address address that the server has told, or null if it has not told any
   * @param group group of the handshake
   * @param proved whether the server has proved that it belongs to the cluster
   */
  public void nodeConnected(
      NodeId node, @Nullable NodeAddress address, GroupId group, boolean proved) {
    onLoop(() -> {
      learned.remove(node);
      if (address != null && (peers.containsKey(node) || strangers() < MAX_LEARNED)) {
        learned.put(node, new Learned(address, group, proved));
      }
      relink(node, "the node no longer tells its address");
    });
  }

  private long strangers() {
    return learned.keySet().stream().filter(node -> !peers.containsKey(node)).count();
  }

  /** Notes that a server is no longer connected to this one. */
  public void nodeDisconnected(NodeId node) {
    onLoop(() -> {
      learned.remove(node);
      PeerLinks peer = links.get(node);
      if (peer != null) {
        peer.endAnnouncement();
      }
      // A peer has just gone, so there is no reason to connect to it now.
      if (!peers.containsKey(node)) {
        relink(node, "the node has disconnected from this one");
      }
    });
  }

  /** Opens connections with a proof beside those that have none. */
  public void offerProofs() {
    links.values().forEach(PeerLinks::offerProofs);
  }

  /** Closes the connections that were opened before this server knew a common secret. */
  public void requireProofs() {
    links.values().forEach(PeerLinks::requireProofs);
  }

  private void relink(NodeId node, String whyEnd) {
    Learned told = learned.get(node);
    List<NodeAddress> addresses = peers.get(node);
    boolean isPeer = addresses != null;
    if (addresses == null) {
      addresses = told == null ? List.of() : ofStranger(told, given.get(node));
    }
    if (addresses.isEmpty()) {
      PeerLinks former = links.remove(node);
      if (former != null) {
        former.end(whyEnd);
      }
      return;
    }
    NodeAddress first = addresses.get(0);
    PeerLinks current = links.computeIfAbsent(node, key -> linker.apply(key, first));
    if (told != null) {
      current.shares(told.group);
    }
    if (!isPeer) {
      current.letGo(whyEnd);
    }
    current.moveTo(addresses);
    if (isPeer) {
      current.keepUp();
    }
    if (told != null && told.proved) {
      current.toldAt(told.address);
    }
  }

  /** Returns the addresses of a server that is no peer. Only a proof allows a fallback later. */
  private static List<NodeAddress> ofStranger(Learned told, @Nullable NodeAddress given) {
    if (given == null || given.equals(told.address)) {
      return List.of(told.address);
    }
    return told.proved ? List.of(given) : List.of(given, told.address);
  }

  private void onLoop(Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException _) {
      LOG.debug("the links stay as they are, because the transport is closed");
    }
  }
}
