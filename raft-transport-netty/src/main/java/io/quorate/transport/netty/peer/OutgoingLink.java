// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import io.quorate.message.Message;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.cluster.GroupView;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.DialFailure;
import io.quorate.transport.netty.handshake.CallingEnd;
import io.quorate.transport.netty.handshake.Dialer;
import io.quorate.transport.netty.handshake.LocalEnd;
import io.quorate.transport.netty.proto.Lane;
import io.quorate.transport.netty.proto.Refusal;
import java.util.List;
import java.util.Optional;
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
 *
 * <p>The link keeps to the {@linkplain LinkAddresses listed addresses}, which may be an encrypting
 * tunnel. It tries the announced address beside them only if they fail, are silent or
 * {@linkplain LinkStalls stall}. While it is connected anywhere but at the first address, it goes
 * on trying to return.
 *
 * <p>A link tries the announced address as soon as the configured address fails, or has been silent
 * for 250 ms, or for a second during the handshake. Both attempts then run together. Starting them
 * together was rejected, because the direct way would always beat a proxy. A connected link answers
 * a new announcement with a ping, since a dead machine closes no connection, and with an attempt at
 * the configured address that ends if the pong comes first. While a link uses the fallback, it
 * retries the configured address with pauses of up to 5 s, but tells no empty server there the
 * cluster secret.
 */
public final class OutgoingLink {
  /** Time after which a link tries the next address, because the server may have left this one. */
  private static final long NEXT_ADDRESS_MILLIS = 1_000;

  /** Silence after which a link also tries the announced address. It covers one lost SYN. */
  private static final long HEAD_START_MILLIS = 250;

  private final NodeId target;
  private final Lane lane;
  private final LocalEnd local;
  private final Dialer dialer;
  private final WaitingMessages waiting;
  private final ByteLimit payloads;
  private final ByteLimit smallMessages = new ByteLimit(MessageWriter.MAX_SMALL_BYTES);
  private final LinkAddresses addresses;
  private final ReconnectBackoff backoff = new ReconnectBackoff();
  private final LinkStalls stalls;
  private final LinkTimer retry;
  private final LinkTimer nextAddress;
  private final LinkTimer headStart;

  /** A group that the server has, or null if none is known. */
  private @Nullable GroupId shared;

  /** True if a server has refused the last handshake. Then the next one is about another group. */
  private boolean wasRefused;

  private boolean keptUp;

  private record Connected(LinkAttempt attempt, MessageWriter writer, ProofRenewal renewal) {}

  /** The connection, or null. The link uses it until one of the two attempts succeeds. */
  private @Nullable Connected connected;

  /** Attempt at a listed address, or at that of a connection which lacks a proof; or null. */
  private @Nullable LinkAttempt attempt;

  /** Attempt at the announced address, or null. */
  private @Nullable LinkAttempt fallback;

  /** Creates a link that is not connected. */
  public OutgoingLink(
      NodeId target, NodeAddress address, Lane lane, LocalEnd local, Dialer dialer) {
    this.target = target;
    this.addresses = new LinkAddresses(address);
    this.lane = lane;
    this.local = local;
    this.dialer = dialer;
    int maxBytes = local.settings().highOutgoingBytes();
    this.waiting = new WaitingMessages(maxBytes);
    this.payloads = new ByteLimit(maxBytes);
    this.stalls = new LinkStalls(local.settings().deadAfter());
    this.retry = new LinkTimer(dialer, this::connect);
    this.nextAddress = new LinkTimer(dialer, this::giveWay);
    this.headStart = new LinkTimer(dialer, this::endHeadStart);
  }

  /** Returns the limit for this message in the queue of the event loop. Any thread may call it. */
  ByteLimit limitFor(Message message) {
    return MessageSizes.isBulky(message) ? payloads : smallMessages;
  }

  /** Connects now, without any pause after earlier failures, and again after each loss. */
  void keepUp() {
    keptUp = true;
    connect();
  }

  /** Changes the listed addresses. If the first one is new, the link leaves any other one. */
  void moveTo(List<NodeAddress> listed) {
    LinkAttempt present = connected == null ? attempt : connected.attempt;
    if (addresses.list(listed)) {
      stalls.reset();
      backoff.reset();
      if (present == null || !present.address.equals(addresses.first())) {
        disconnect("moved to " + addresses.first());
      } else if (connected != null) {
        attempt = null;
      }
    }
    connect();
  }

  /**
   * Notes the address that the server has announced when it connected to this one. If the link is
   * connected elsewhere, a proxy leads there, or the former machine of the server has died without
   * closing that connection. A ping tells the two apart.
   */
  void toldAt(NodeAddress address) {
    boolean hasMoved = addresses.hasAnnouncedOtherThan(address);
    boolean isNew = addresses.announce(address);
    if (connected != null && (!isNew || addresses.wasUsedLast(address))) {
      return;
    }
    fallback = isNew ? null : fallback;
    headStart.restart(HEAD_START_MILLIS);
    if (connected != null) {
      connected.writer.ping();
      dial(addresses.first()); // The ping may wait behind much data in a tunnel that works.
    } else if (hasMoved && attempt != null && attempt.isOlderThan(HEAD_START_MILLIS)) {
      endHeadStart();
    }
  }

  /** Notes that the server is not connected to this one any more. */
  void endAnnouncement() {
    addresses.endAnnouncement();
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

  /** Returns the renewal of the present connection, if there is one. */
  Optional<ProofRenewal> renewal() {
    return Optional.ofNullable(connected).map(Connected::renewal);
  }

  /**
   * Writes a message, keeps it until the link is connected, or drops it. Returns true if the caller
   * must call {@link #flush}, because this is the first message written since the last flush.
   */
  boolean write(Message message) {
    // An error may have lost a report of the dialer.
    if (connected != null && connected.writer.connection().isClosed()) {
      onLost(connected.attempt, connected.writer.connection().whyClosed());
    }
    if (connected != null) {
      MessageWriter writer = connected.writer;
      boolean needsFlush = writer.write(message);
      // Only now, because the group can get its secret at any time. A written message has
      // introduced its group, so it never waits too.
      if (writer.awaitsProof(message.group())) {
        if (waiting.isEmpty()) {
          renewal().ifPresent(ProofRenewal::offer);
        }
        waiting.add(message);
      }
      return needsFlush;
    }
    if (attempt != null) {
      attempt.noticeSilentEnd();
    }
    if (fallback != null) {
      fallback.noticeSilentEnd();
    }
    if (!keptUp) {
      waiting.add(message);
    }
    // A link that is kept up lacks both an attempt and a retry only after an error.
    if (!retry.isPlanned()) {
      connect();
    }
    return false;
  }

  void flush() {
    if (connected != null) {
      connected.writer.flush();
    }
  }

  /** Tries the next listed address, if the link needs a connection there. */
  private void connect() {
    if (connected != null) {
      if (isConnectedBeside(addresses.first()) && stalls.avoidsListed(System.nanoTime())) {
        planReturn(connected.attempt.address);
      } else if (isConnectedBeside(addresses.first())) {
        dial(addresses.isListed(connected.attempt.address) ? addresses.first() : addresses.next());
      }
    } else if (attempt == null && (keptUp || !waiting.isEmpty()) && !beginDetour()) {
      retry.cancel();
      nextAddress.restart(NEXT_ADDRESS_MILLIS);
      headStart.start(HEAD_START_MILLIS);
      dial(addresses.next());
    }
  }

  /** Gives the announced address the first turn after repeated stalls. Returns whether it did. */
  private boolean beginDetour() {
    NodeAddress announced = addresses.fallback();
    if (!stalls.takeDetour(System.nanoTime())
        || announced == null
        || addresses.wasUsedLast(announced)
        || dialer.isClosing()) {
      return false;
    }
    retry.restart(NEXT_ADDRESS_MILLIS);
    fallback = attemptAt(announced);
    fallback.isDetour = true;
    fallback.dial(dialer);
    return true;
  }

  private void dial(NodeAddress address) {
    if (attempt == null && !dialer.isClosing()) {
      attempt = attemptAt(address);
      attempt.dial(dialer);
    }
  }

  boolean isConnectedBeside(NodeAddress address) {
    return connected != null && !connected.attempt.address.equals(address);
  }

  /** Returns whether the server runs at another address, and nothing casts doubt on that. */
  boolean reachesServerBeside(NodeAddress address) {
    return hasWorkingConnection() && isConnectedBeside(address);
  }

  boolean hasWorkingConnection() {
    return connected != null && !connected.writer.awaitsPong();
  }

  /** Ends an attempt while addresses are untried. Later ones get all their time, for slow links. */
  private void giveWay() {
    if (attempt != null && connected == null && backoff.failures() + 1 < addresses.count()) {
      onFailed(attempt, DialFailure.of("no answer yet"));
    }
  }

  private void endHeadStart() {
    if (attempt != null && attempt.wasAcceptedWithin(NEXT_ADDRESS_MILLIS)) {
      headStart.start(HEAD_START_MILLIS); // The first handshakes of a process are slow.
    } else if (connected == null ? attempt != null : connected.writer.awaitsPong()) {
      fallBack(attempt);
    }
  }

  /** Tries the announced address, unless this other attempt has gone there. */
  private void fallBack(@Nullable LinkAttempt other) {
    NodeAddress announced = addresses.fallback();
    if (announced != null
        && fallback == null
        && (other == null || !other.leadsTo(announced))
        && !dialer.isClosing()) {
      fallback = attemptAt(announced);
      fallback.dial(dialer);
    }
  }

  private LinkAttempt attemptAt(NodeAddress address) {
    GroupView own = wasRefused
        ? local.clusters().anyCommonWith(target)
        : local.clusters().commonWith(target, shared);
    boolean isListed = keptUp && addresses.isListed(address);
    return new LinkAttempt(
        this, addresses, address, new CallingEnd.Node(local, lane, target, own, isListed));
  }

  private void disconnect(String why) {
    waiting.clear();
    attempt = null;
    leave(why, /* handsOver= */ false, /* isRenewal= */ false);
  }

  /** Ends the connection, the timers and the attempt at the announced address. */
  private void leave(String why, boolean handsOver, boolean isRenewal) {
    List.of(retry, nextAddress, headStart).forEach(LinkTimer::cancel);
    fallback = null;
    Connected former = connected;
    connected = null;
    if (former != null) {
      former.renewal.stop();
      if (handsOver) {
        former.writer.finish(why);
      } else {
        former.writer.connection().close(why);
      }
      local.events().disconnected(target, lane, why, isRenewal);
    }
  }

  /** Returns whether an attempt should complete its handshake. */
  boolean needs(LinkAttempt asking) {
    if (connected == null || connected.writer.awaitsPong()) {
      return asking == attempt
          || (asking == fallback && (attempt == null || !attempt.hasSentProof()));
    }
    return asking == attempt && (isConnectedBeside(asking.address) || connected.renewal.isDue());
  }

  void onEstablished(LinkAttempt done, Connection connection) {
    if (done != attempt && done != fallback) {
      connection.close("the link has given up this attempt");
      return;
    }
    if (done == attempt || addresses.isListed(done.address)) {
      attempt = null;
    }
    boolean hasMoved = isConnectedBeside(done.address);
    boolean isRenewal = !hasMoved && connected != null && connected.renewal.isDue();
    String why = isRenewal ? ProofRenewal.SECRET_IS_KNOWN : "no pong";
    leave(hasMoved ? "the node has moved to " + done.address : why, done.handsOver(), isRenewal);
    backoff.reset();
    addresses.onConnected(done.address, connection);
    shares(done.caller.own().group());
    MessageWriter writer = new MessageWriter(connection, done.caller);
    connected = new Connected(
        done,
        writer,
        new ProofRenewal(
            connection, done.caller, dialer, this::isKeptUp, () -> dial(done.address)));
    connection.channel().pipeline().addLast(writer);
    local.events().connected(target, lane, done.address);
    if (isConnectedBeside(addresses.first())) {
      planReturn(done.address);
    }
    waiting.drain().forEach(this::write);
    flush();
  }

  private void planReturn(NodeAddress used) {
    local.events().usesFallback(target, used, addresses.first());
    retry.start(backoff.beforeReturn());
  }

  void onRefused(Refusal refusal) {
    wasRefused = true;
    local.events().refused(target.value(), refusal);
  }

  void onNobodyListens(LinkAttempt refused) {
    // At another address, the server may still run.
    if ((refused == attempt || refused == fallback)
        && connected == null
        && keptUp
        && addresses.wasUsedLast(refused.address)) {
      local.receiver().processEnded(target);
    }
  }

  void onFailed(LinkAttempt failed, DialFailure why) {
    boolean isFallback = failed == fallback;
    if (isFallback) {
      fallback = null;
    } else if (failed == attempt) {
      attempt = null;
    } else {
      return;
    }
    if (connected != null) {
      if (!isFallback && isConnectedBeside(addresses.first())) {
        addresses.rotate();
        planReturn(connected.attempt.address);
      }
      return;
    }
    if (failed.isDetour) {
      connect(); // The stalls remain the cause that the operator sees.
      return;
    }
    local.events().cannotConnect(target, lane, failed.address, why);
    if (isFallback) {
      headStart.start(HEAD_START_MILLIS);
    } else {
      addresses.rotate();
      retry.start(backoff.beforeRetry());
      fallBack(failed);
    }
    if (fallback == null && backoff.failures() > 0) {
      waiting.clear(); // Otherwise old messages would cause attempts for ever.
    }
  }

  void onLost(LinkAttempt lost, String why) {
    if (connected == null || connected.attempt != lost) {
      return;
    }
    boolean hasStalled = connected.writer.connection().hasStalled();
    if (hasStalled && addresses.isListed(lost.address)) {
      stalls.onStall(System.nanoTime());
    }
    connected.renewal.stop();
    connected = null;
    retry.cancel();
    backoff.reset();
    // Either end replaces a connection without the secret as soon as it knows more.
    boolean isRenewal = !hasStalled && !lost.caller.own().hasSecret();
    local.events().lost(target, lane, why, hasStalled, isRenewal);
    headStart.restart(HEAD_START_MILLIS);
    addresses.beginWith(lost.address);
    if (attempt != null && !attempt.hasSentProof() && !attempt.address.equals(addresses.next())) {
      attempt = null;
    }
    if (!keptUp || !backoff.takeInstantRetry()) {
      retry.start(backoff.beforeRetry());
      return;
    }
    connect();
    if (!addresses.isListed(lost.address)) {
      fallBack(attempt);
    }
  }

  @Override
  public String toString() {
    return lane + " to " + target + " at " + addresses.first();
  }
}
