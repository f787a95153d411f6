// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.quorate.message.Message;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.cluster.GroupView;
import io.quorate.transport.netty.codec.MessageFrames;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.DialFailure;
import io.quorate.transport.netty.handshake.CallingEnd;
import io.quorate.transport.netty.handshake.DialDeadline;
import io.quorate.transport.netty.handshake.Dialer;
import io.quorate.transport.netty.handshake.LocalEnd;
import io.quorate.transport.netty.proto.Lane;
import io.quorate.transport.netty.proto.Refusal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A link that carries messages from this server to another one, on one connection at a time.
 * Confined to the event loop, except for {@link #limitFor}.
 *
 * <ul>
 *   <li>A link that is {@linkplain #keepUp kept up} connects at once, and again after each loss. It
 *       drops messages while it is not connected. If the other server now refuses the connection,
 *       its process has ended, and the link reports this.
 *   <li>Any other link connects when there is a message to send. Messages wait for the connection,
 *       up to a limit. They are dropped if the attempt fails. The connection stays until it is
 *       lost.
 * </ul>
 */
public final class OutgoingLink {
  private static final String NUMBER_IS_KNOWN = "the cluster has a number now";

  private static final long FIRST_RETRY_MILLIS = 50;

  /** Longest pause between two attempts, so that a repaired network is soon used. */
  private static final long MAX_RETRY_MILLIS = 200;

  /**
   * Time after which a link tries the next address of the server. The server may have left the
   * first one, and nobody answers there.
   */
  private static final long NEXT_ADDRESS_MILLIS = 1_000;

  private final NodeId target;
  private final Lane lane;
  private final LocalEnd local;
  private final Dialer dialer;
  private final EventLoop loop;
  private final WaitingMessages waiting;
  private final ByteLimit payloads;
  private final ByteLimit smallMessages = new ByteLimit(MessageWriter.MAX_SMALL_BYTES);

  /** Addresses of the server. The first one counts, and the others may be right if it has moved. */
  private List<NodeAddress> addresses;

  /**
   * Address that the server itself has told last, or null. The server may have moved, and the
   * configuration does not know that yet.
   */
  private @Nullable NodeAddress toldAddress;

  /** Position of the address for the next attempt; see {@link #addressAt}. */
  private int nextAddress;

  /** A group that the server has, or null if none is known. */
  private @Nullable GroupId shared;

  /** True if a server has refused the last handshake. Then the next one is about another group. */
  private boolean wasRefused;

  /** Address of the last connection, or null if there was none yet. */
  private @Nullable NodeAddress lastConnected;

  /** IP address of the last connection, or null if there was none yet. */
  private @Nullable InetAddress lastHost;

  /** Time of the last loss after which the link connected again without a pause, or null. */
  private @Nullable Long lastInstantRetry;

  private boolean keptUp;
  private @Nullable MessageWriter writer;
  private @Nullable Attempt attempt;

  /**
   * Attempt with a proof, or at the address to which the server seems to have moved, or null. The
   * link uses its connection until this attempt succeeds.
   */
  private @Nullable Attempt replacement;

  private @Nullable Future<?> retry;
  private int failures;

  /** Creates a link that is not connected. */
  public OutgoingLink(
      NodeId target, NodeAddress address, Lane lane, LocalEnd local, Dialer dialer) {
    this.target = target;
    this.addresses = List.of(address);
    this.lane = lane;
    this.local = local;
    this.dialer = dialer;
    this.loop = dialer.loop();
    int maxBytes = local.settings().highOutgoingBytes();
    this.waiting = new WaitingMessages(maxBytes);
    this.payloads = new ByteLimit(maxBytes);
  }

  /** Returns the limit for this message in the queue of the event loop. Any thread may call it. */
  ByteLimit limitFor(Message message) {
    return MessageFrames.hasPayload(message) ? payloads : smallMessages;
  }

  /** Connects now, without any pause after earlier failures, and again after each loss. */
  void keepUp() {
    keptUp = true;
    connect();
  }

  private NodeAddress address() {
    return addresses.get(0);
  }

  /**
   * Changes the addresses of the server. If the first one is new and the link is connected
   * elsewhere, it disconnects.
   *
   * @param newAddresses at least one address
   */
  void moveTo(List<NodeAddress> newAddresses) {
    NodeAddress former = address();
    addresses = newAddresses;
    nextAddress %= addressCount();
    if (address().equals(former)) {
      return;
    }
    if (attempt == null || !attempt.address.equals(address())) {
      disconnect("moved to " + address());
      failures = 0;
      nextAddress = 0;
      if (keptUp) {
        connect();
      }
    }
  }

  /**
   * Notes the address that the server has told when it connected to this one. If the link is kept
   * up and not connected, it tries this address at once. An attempt at an address that the server
   * has left could take long.
   *
   * <p>If the link is connected elsewhere, it tries this address too, and keeps its connection
   * until then. If the former machine of the server has died, nobody has closed that connection.
   */
  void toldAt(NodeAddress address) {
    boolean isNew = !address.equals(toldAddress);
    toldAddress = address;
    if (attempt != null && writer != null) {
      if (!attempt.isConnectedTo(address, writer)) {
        replaceConnection(address);
      }
    } else if (isNew && keptUp && (attempt == null || !attempt.address.equals(address))) {
      disconnect("the node says that it is at " + address);
      nextAddress = positionOf(address);
      connect();
    }
  }

  private boolean isListed(@Nullable NodeAddress address) {
    return address != null && addresses.contains(address);
  }

  private int addressCount() {
    return addresses.size() + (toldAddress == null || isListed(toldAddress) ? 0 : 1);
  }

  /** Returns one of the addresses. The told one comes last, unless it is one of the others. */
  private NodeAddress addressAt(int position) {
    NodeAddress told = toldAddress;
    return told == null || position < addresses.size() ? addresses.get(position) : told;
  }

  /** Returns the position of an address, or 0 if it is no address of the server any more. */
  private int positionOf(NodeAddress address) {
    return isListed(address) || !address.equals(toldAddress)
        ? Math.max(0, addresses.indexOf(address))
        : addresses.size();
  }

  /** Notes a group that the server has, for the next handshake. */
  void shares(GroupId group) {
    shared = group;
    wasRefused = false;
  }

  boolean isKeptUp() {
    return keptUp;
  }

  /** Disconnects. From then on, the link connects only to send. */
  void end(String why) {
    keptUp = false;
    disconnect(why);
  }

  /**
   * Opens a connection with a proof, if the present one has none. The link uses the present one
   * until then, because a pause on all links of a new cluster could cost it its leader.
   */
  void offerProof() {
    if (attempt != null && lacksProof() && replacement == null) {
      replaceConnection(attempt.address);
    }
  }

  /**
   * Closes a connection that was opened before this server knew the number of the cluster. The
   * other server may still lack the number, and learns it only when this server connects.
   */
  void requireProof() {
    if (writer != null && lacksProof()) {
      writer.connection().close(NUMBER_IS_KNOWN);
    }
  }

  private boolean lacksProof() {
    return writer != null
        && attempt != null
        && !attempt.own.hasNumber()
        && local.clusters().mustReplace(target, attempt.own);
  }

  private void replaceConnection(NodeAddress address) {
    Attempt begun = new Attempt(address);
    replacement = begun;
    begun.dial();
  }

  private void connect() {
    if (attempt == null) {
      cancelRetry();
      // After a failure, the next attempt uses the next address, because the server may have moved.
      Attempt begun = new Attempt(addressAt(nextAddress));
      attempt = begun;
      Future<?> unused = loop.schedule(begun::giveWay, NEXT_ADDRESS_MILLIS, TimeUnit.MILLISECONDS);
      begun.dial();
    }
  }

  private void disconnect(String why) {
    waiting.clear();
    cancelRetry();
    replacement = null;
    if (attempt != null) {
      attempt.abandon(why);
    }
  }

  private void cancelRetry() {
    if (retry != null) {
      retry.cancel(false);
      retry = null;
    }
  }

  /**
   * Writes a message, keeps it until the link is connected, or drops it. Returns true if the caller
   * must call {@link #flush}, because this is the first message written since the last flush.
   */
  boolean write(Message message) {
    if (attempt != null) {
      attempt.noticeSilentEnd();
    }
    if (writer != null) {
      return writer.write(message);
    }
    if (!keptUp) {
      waiting.add(message);
    }
    // A link that is kept up lacks both an attempt and a retry only after an error.
    if (retry == null && !dialer.isClosing()) {
      connect();
    }
    return false;
  }

  void flush() {
    if (writer != null) {
      writer.flush();
    }
  }

  /**
   * Connects again without a pause, to find out soon if the other process has ended. If connections
   * are lost again and again, there is a pause before most attempts.
   */
  private void retryNow() {
    long now = System.nanoTime();
    boolean lostOften = lastInstantRetry != null
        && now - lastInstantRetry < TimeUnit.MILLISECONDS.toNanos(MAX_RETRY_MILLIS);
    if (!keptUp || lostOften) {
      retryLater();
    } else if (!dialer.isClosing()) {
      lastInstantRetry = now;
      connect();
    }
  }

  private void retryLater() {
    if (dialer.isClosing()) {
      return;
    }
    retry = loop.schedule(
        () -> {
          retry = null;
          if (keptUp || !waiting.isEmpty()) {
            connect();
          }
        },
        pauseMillis(failures++),
        TimeUnit.MILLISECONDS);
  }

  /**
   * Returns the pause before the next attempt.
   *
   * @param failures number of attempts that failed in a row before the last one
   */
  static long pauseMillis(int failures) {
    long longest = Math.min(MAX_RETRY_MILLIS, FIRST_RETRY_MILLIS << Math.min(failures, 10));
    // Random, so that servers that lost the same server do not all connect at the same moment.
    return ThreadLocalRandom.current().nextLong(longest / 2, longest + 1);
  }

  @Override
  public String toString() {
    return lane + " to " + target + " at " + address();
  }

  /** An attempt to connect, and the connection that it has opened. */
  private final class Attempt implements Dialer.Attempt {
    private final NodeAddress address;
    private final GroupView own;
    private final CallingEnd.Node caller;
    private @Nullable DialDeadline deadline;

    Attempt(NodeAddress address) {
      this.address = address;
      this.own = wasRefused
          ? local.clusters().anyCommonWith(target)
          : local.clusters().commonWith(target, shared);
      this.caller = new CallingEnd.Node(local, lane, target, own, keptUp && isListed(address));
    }

    void dial() {
      deadline = dialer.dial(address, caller, this);
    }

    /** Makes up for a report of the dialer that an error has lost. */
    void noticeSilentEnd() {
      if (writer != null) {
        if (writer.connection().isClosed()) {
          lost(writer.connection().whyClosed());
        }
      } else if (deadline == null || deadline.hasPassed(System.nanoTime())) {
        failed(DialFailure.of("the attempt has had no outcome"));
      }
    }

    /** Returns whether this attempt has led to a connection with the server at this address. */
    boolean isConnectedTo(NodeAddress other, MessageWriter connected) {
      return address.equals(other)
          || (address.port() == other.port()
              && connected.connection().remoteHost().equals(other.host()));
    }

    /** Closes the connection, or makes {@link #established} close it later. */
    void abandon(String why) {
      attempt = null;
      if (writer != null) {
        writer.connection().close(why);
        writer = null;
        local.events().disconnected(target, lane, why);
      }
    }

    /**
     * Ends this attempt if there are addresses that the link has not tried. Later attempts get all
     * their time, because a distant server may be slow.
     */
    void giveWay() {
      if (writer == null && failures + 1 < addressCount()) {
        failed(DialFailure.of("no answer yet"));
      }
    }

    @Override
    public void resolved(List<InetAddress> hosts) {
      if (address.equals(address())) {
        local.events().reachability().resolved(target, hosts);
      }
    }

    @Override
    public @Nullable InetAddress lastHost() {
      return lastHost;
    }

    @Override
    public void established(Connection established) {
      if (replacement == this) {
        disconnect(
            address.equals(lastConnected) ? NUMBER_IS_KNOWN : "the node has moved to " + address);
        attempt = this;
      }
      if (attempt != this) {
        established.close("the link has given up this attempt");
        return;
      }
      failures = 0;
      nextAddress = positionOf(address);
      lastConnected = address;
      if (established.channel().remoteAddress() instanceof InetSocketAddress remote) {
        lastHost = remote.getAddress();
      }
      shares(own.group());
      writer = new MessageWriter(established, caller);
      established.channel().pipeline().addLast(writer);
      local.events().connected(target, lane, address);
      waiting.sendTo(writer);
    }

    @Override
    public void refused(Refusal refusal) {
      wasRefused = true;
      local.events().refused(target.value(), refusal);
    }

    @Override
    public void nobodyListens() {
      // At another address, the server may still run.
      if (attempt == this && keptUp && address.equals(lastConnected)) {
        local.receiver().processEnded(target);
      }
    }

    @Override
    public void failed(DialFailure why) {
      if (attempt == this) {
        attempt = null;
        nextAddress = (nextAddress + 1) % addressCount();
        // Otherwise old messages would cause attempts for ever.
        waiting.clear();
        local.events().cannotConnect(target, lane, address, why);
        retryLater();
      } else if (replacement == this) {
        replacement = null;
      }
    }

    @Override
    public void lost(String why) {
      if (attempt == this) {
        attempt = null;
        writer = null;
        local.events().disconnected(target, lane, why);
        if (replacement == null) {
          retryNow();
        } else {
          attempt = replacement;
          replacement = null;
        }
      }
    }
  }
}
