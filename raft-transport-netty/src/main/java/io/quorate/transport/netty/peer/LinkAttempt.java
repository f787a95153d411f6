// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.codec.ProtocolException;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.DialFailure;
import io.quorate.transport.netty.connection.RefusedException;
import io.quorate.transport.netty.handshake.CallingEnd;
import io.quorate.transport.netty.handshake.DialDeadline;
import io.quorate.transport.netty.handshake.Dialer;
import io.quorate.transport.netty.proto.Challenge;
import io.quorate.transport.netty.proto.Hello;
import io.quorate.transport.netty.proto.Proof;
import io.quorate.transport.netty.proto.Refusal;
import io.quorate.transport.netty.proto.Welcome;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** An attempt of an {@link OutgoingLink} to connect to one address. Confined to the event loop. */
final class LinkAttempt implements Dialer.Attempt, CallingEnd {
  final NodeAddress address;
  final CallingEnd.Node caller;
  private final OutgoingLink link;
  private final LinkAddresses addresses;
  private final long startedAt = System.nanoTime();
  private List<InetAddress> hosts = List.of();
  private @Nullable DialDeadline deadline;

  /** Time at which the other machine has accepted the connection, or null. */
  private @Nullable Long acceptedAt;

  private boolean hasSentProof;
  private boolean handsOver;

  /** Whether the listed addresses wait for this attempt, because connections stall there. */
  boolean isDetour;

  LinkAttempt(
      OutgoingLink link, LinkAddresses addresses, NodeAddress address, CallingEnd.Node caller) {
    this.link = link;
    this.addresses = addresses;
    this.address = address;
    this.caller = caller;
  }

  void dial(Dialer dialer) {
    deadline = dialer.dial(address, this, this);
  }

  /** Makes up for a report of the dialer that an error has lost. */
  void noticeSilentEnd() {
    if (deadline == null || deadline.hasPassed(System.nanoTime())) {
      failed(DialFailure.of("the attempt has had no outcome"));
    }
  }

  /** Returns whether this attempt goes to an address, also under a name. */
  boolean leadsTo(NodeAddress other) {
    return address.equals(other)
        || (address.port() == other.port()
            && hosts.stream().anyMatch(host -> host.getHostAddress().equals(other.host())));
  }

  /** Returns whether the handshake has begun less than this time ago. */
  boolean wasAcceptedWithin(long millis) {
    return acceptedAt != null
        && System.nanoTime() - acceptedAt < TimeUnit.MILLISECONDS.toNanos(millis);
  }

  boolean isOlderThan(long millis) {
    return System.nanoTime() - startedAt > TimeUnit.MILLISECONDS.toNanos(millis);
  }

  /** Returns whether the right server has answered, and only its welcome is missing. */
  boolean hasSentProof() {
    return hasSentProof;
  }

  /** Returns whether the server waits for the last frame of the link's older connection. */
  boolean handsOver() {
    return handsOver;
  }

  @Override
  public Hello hello(SocketAddress end) {
    acceptedAt = System.nanoTime();
    boolean isLoopback =
        end instanceof InetSocketAddress own && own.getAddress().isLoopbackAddress();
    // SeedCallers treats an empty called address as the seed's own address.
    return caller.hello(end).toBuilder()
        .setCalledAddress(isLoopback ? "" : address.toString())
        .setIsConnectedElsewhere(link.reachesServerBeside(address))
        .build();
  }

  /**
   * Stops a needless attempt here, because the proof makes the server close its older connection.
   */
  @Override
  public Proof answer(Hello hello, Challenge challenge) throws RefusedException, ProtocolException {
    if (!link.needs(this)) {
      throw new ProtocolException("the link has given up this attempt");
    }
    Proof proof = caller.answer(hello, challenge);
    if (proof.hasTold() && link.isConnectedBeside(address)) {
      throw new ProtocolException("an empty server has the address that the member has left");
    }
    hasSentProof = true;
    handsOver = link.hasWorkingConnection();
    return proof.toBuilder().setHandsOver(handsOver).build();
  }

  @Override
  public boolean demandsChallenge() {
    return caller.demandsChallenge();
  }

  @Override
  public void check(Welcome welcome) throws RefusedException {
    caller.check(welcome);
  }

  @Override
  public void resolved(List<InetAddress> found) {
    hosts = found;
    if (address.equals(addresses.first())) {
      caller.local().events().reachability().resolved(caller.target(), found);
    }
  }

  @Override
  public @Nullable InetAddress lastHost() {
    return addresses.lastHost();
  }

  @Override
  public void established(Connection connection) {
    link.onEstablished(this, connection);
  }

  @Override
  public void refused(Refusal refusal) {
    link.onRefused(refusal);
  }

  @Override
  public void nobodyListens() {
    link.onNobodyListens(this);
  }

  @Override
  public void failed(DialFailure why) {
    link.onFailed(this, why);
  }

  @Override
  public void lost(String why) {
    link.onLost(this, why);
  }
}
