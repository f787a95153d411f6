// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.link;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.quorate.model.NodeId;
import io.quorate.spi.Unreachable;
import io.quorate.spi.Unreachable.Cause;
import io.quorate.text.Printable;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.RefusalReason;
import io.quorate.transport.netty.codec.Batch;
import io.quorate.transport.netty.codec.BytesPayload;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.MemberHosts;
import io.quorate.transport.netty.codec.ProtocolException;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.DialFailure;
import io.quorate.transport.netty.connection.FrameHandler;
import io.quorate.transport.netty.connection.QuietKeepAlive;
import io.quorate.transport.netty.connection.RefusalFrames;
import io.quorate.transport.netty.handshake.CallingEnd;
import io.quorate.transport.netty.handshake.DialDeadline;
import io.quorate.transport.netty.handshake.Dialer;
import io.quorate.transport.netty.link.RequestFailedException.Delivery;
import io.quorate.transport.netty.proto.Refusal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The connection of a client, and the requests that wait for it or for their responses. The link
 * connects when there is a request to send. Confined to the event loop, except for {@link #close}.
 */
public final class ClientLink {
  private static final SafeLogger LOG = SafeLogger.limited(ClientLink.class);

  private static final Set<RefusalReason> FINAL_REASONS =
      Set.of(RefusalReason.WRONG_CLUSTER, RefusalReason.UNTRUSTED, RefusalReason.VERSION_MISMATCH);

  /** Number of handshakes in a row that end without a word before an operator gives up. */
  private static final int MAX_HANG_UPS = 3;

  /** Shortest life of a connection to the wrong server. */
  private static final long REDIAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Number of bytes that can delay a request on a slow line. */
  private static final long CONGESTION_BYTES = 8 << 10;

  private final NodeAddress address;
  private final boolean isOperator;
  private final CallingEnd.Client caller;
  private final EventLoop loop;
  private final Dialer dialer;

  private final OpenRequests requests;

  private @Nullable Connection connection;

  /** The attempt that is under way or has opened the connection. Other ones are ignored. */
  private @Nullable Dialing dialing;

  /** A handshake that goes on beside later attempts, because its server may only be busy. */
  private @Nullable Connection slow;

  private final RedialBackoff backoff = new RedialBackoff();

  private boolean closed;
  private boolean isFlushing;

  /** Time of the last response, or of the creation of the link. */
  private long answeredAt = System.nanoTime();

  private boolean hasAnswered;

  private final ResolvedHosts hosts = new ResolvedHosts();
  private long connectedAt;
  private boolean closesWhenIdle;

  /** Receives what the server of this connection tells about the others, or null. */
  private @Nullable Consumer<Map<NodeId, String>> hostListener;

  /** The connection takes no further request, and ends with its last response. */
  private boolean isLeaving;

  private int hangUps;
  private long askedAt = answeredAt;
  private long keptUntil = answeredAt;

  /** The last connection has ended because nobody used it, so the next one is no news. */
  private boolean wasUnused;

  private long statusAskedAt = answeredAt;
  private long bytesAtStatus;

  /** Creates a link. That of an operator gives up a server that hangs up on each handshake. */
  public ClientLink(NodeAddress address, String clusterId, Dialer dialer, boolean isOperator) {
    this.isOperator = isOperator;
    this.address = address;
    this.caller = new CallingEnd.Client(clusterId);
    this.loop = dialer.loop();
    this.dialer = dialer;
    this.requests = new OpenRequests(address, loop, this::leaveIfAnswered);
  }

  /** Takes a request, and ends it at its deadline at the latest. */
  public void send(InflightRequest request) {
    if (dialing != null) {
      dialing.noticeSilentEnd();
    }
    if (closed) {
      request.fail("the client is closed");
      return;
    }
    askedAt = request.madeAt;
    requests.add(request);
    connect();
  }

  private void connect() {
    if (dialing == null && backoff.isOver(System.nanoTime())) {
      Dialing begun = new Dialing();
      dialing = begun;
      begun.deadline = dialer.dial(address, caller, begun);
    }
  }

  /** Changes to another IP address of the name, if it has one, without losing a request. */
  public void moveOn() {
    if (connection != null
        && !isLeaving
        && hosts.size() > 1
        && connection.channel().remoteAddress() instanceof InetSocketAddress remote) {
      hosts.leave(remote.getAddress());
      isLeaving = true;
      recallParked();
      leaveIfAnswered();
    }
  }

  /** Leaves a wrong server without losing a request, because the address may lead elsewhere now. */
  public void redial(long now) {
    if (hosts.size() > 1) {
      moveOn();
    } else if (connection != null && now - connectedAt >= REDIAL_NANOS) {
      isLeaving = true;
      recallParked();
      leaveIfAnswered();
    }
  }

  /** Returns a new link to the same address, which begins with any IP address of the name. */
  public ClientLink another() {
    ClientLink other = new ClientLink(address, caller.clusterId(), dialer, isOperator);
    other.hosts.preferAnyOf(hosts);
    return other;
  }

  /** Returns whether the name had this IP address when it was last resolved. */
  public boolean leadsTo(String host) {
    return hosts.contains(host);
  }

  /** Asks the connected server where the others are, now and whenever one connects to it. */
  public void subscribeToHosts(Consumer<Map<NodeId, String>> listener) {
    Connection open = connection;
    if (open != null
        && hostListener == null
        && open.channel().remoteAddress() instanceof InetSocketAddress remote) {
      hostListener = listener;
      open.write(FrameType.HOSTS, Batch.HEADER, new BytesPayload(MemberHosts.request(remote)));
      open.flush();
    }
  }

  /** Returns whether no request has been made, open or answered within this time. */
  public boolean isUnusedFor(long nanos, long now) {
    return isIdle() && now - askedAt >= nanos && now - answeredAt >= nanos;
  }

  /** Protects the connection from {@link #disconnectIfUnused} up to and including this time. */
  public void keepUntil(long time) {
    keptUntil = time - keptUntil > 0 ? time : keptUntil;
  }

  /** Ends an unused connection until the next request. An operator might not get it back. */
  public void disconnectIfUnused(long nanos, long now) {
    if (connection != null && !isOperator && now - keptUntil > 0 && isUnusedFor(nanos, now)) {
      wasUnused = true;
      isLeaving = true;
      connection.close("it is not used");
    }
  }

  public void closeWhenIdle() {
    closesWhenIdle = true;
    recallParked();
    leaveIfAnswered();
  }

  private void leaveIfAnswered() {
    if (closesWhenIdle && isIdle()) {
      close();
    }
    if (isLeaving && connection != null && !requests.awaitsResponse()) {
      connection.close("another address of the name is tried");
    }
  }

  public NodeAddress address() {
    return address;
  }

  public boolean isOperator() {
    return isOperator;
  }

  /**
   * Sends requests until too many bytes wait for a slow server. The client limits the bytes of the
   * others, which wait here.
   */
  public void flush() {
    Connection open = connection;
    leaveIfAnswered();
    if (dialing == null) {
      // The link pauses, and another server may take the requests meanwhile.
      requests
          .remove(request -> true)
          .forEach(request -> request.fail(Delivery.NOT_SENT, backoff.reason()));
    }
    if (open == null || isFlushing || isLeaving) {
      return; // A write calls this method again if it changes the writability.
    }
    isFlushing = true;
    boolean wrote;
    try {
      wrote = requests.writeUnsent(open);
    } finally {
      isFlushing = false;
    }
    if (wrote) {
      QuietKeepAlive keepAlive = open.channel().pipeline().get(QuietKeepAlive.class);
      if (keepAlive != null) {
        keepAlive.onRequests(requests::isResponseDue);
      }
      open.flush();
    }
  }

  /** Fails all requests, also later ones. May be called by any thread. */
  public void close() {
    try {
      loop.execute(() -> {
        closed = true;
        requests.close("the client is closed");
        dropSlow(null);
        if (connection != null) {
          connection.close("closed");
        }
      });
    } catch (RejectedExecutionException _) {
      LOG.debug("the client of {} was closed before", address);
    }
  }

  /** Returns whether no request waits for the server. */
  public boolean isIdle() {
    return !requests.hasUnsent() && !requests.awaitsResponse();
  }

  public boolean isConnected() {
    return connection != null;
  }

  public boolean hasAnsweredSince(long time) {
    return hasAnswered && answeredAt - time >= 0;
  }

  /** Returns the time for which a prompt request has waited without any response arriving. */
  public long silentNanos(long now) {
    return Math.min(now - answeredAt, now - requests.oldest(InflightRequest::isPrompt, now));
  }

  /** Returns the time at which the oldest movable request was made, or {@code now}. */
  public long oldestMovable(long now) {
    return requests.oldest(InflightRequest::isMovable, now);
  }

  /** Returns a number that changes whenever bytes arrive. */
  public long bytesRead() {
    return connection == null ? 0 : connection.bytesRead();
  }

  /** Notes the answer to a request for the status, which has waited behind all earlier answers. */
  public void onStatus(long madeAt) {
    statusAskedAt = madeAt;
    bytesAtStatus = bytesRead();
  }

  /**
   * Returns whether the line may be the reason for a late request: many bytes have arrived since
   * the last status, or many wait and no later request for the status has come through.
   */
  public boolean isCongested(long openBytes, long now) {
    return connection != null
        && (bytesRead() - bytesAtStatus >= CONGESTION_BYTES
            || (openBytes >= CONGESTION_BYTES && statusAskedAt - oldestMovable(now) <= 0));
  }

  /** Returns whether the socket has taken further bytes of a backlog since the last call. */
  public boolean isUploading() {
    return connection != null && connection.hasSentBacklog();
  }

  /** Fails the requests that another server can answer. */
  public void failMovable(String message) {
    requests.remove(InflightRequest::isMovable).forEach(request -> request.fail(message));
  }

  /** Ends the parked requests, which would tie the client to this connection for a long time. */
  public void recallParked() {
    for (InflightRequest request : requests.remove(InflightRequest::isParked)) {
      request.onRecalled(
          new RequestFailedException(Delivery.SENT, Unreachable.of(address + " has not answered")));
    }
  }

  private void dropSlow(@Nullable Connection winner) {
    if (slow != null && !slow.equals(winner)) {
      slow.close("it is not needed");
    }
    slow = null;
  }

  private final class Dialing implements Dialer.Attempt {
    private final long beganAt = System.nanoTime();
    private boolean wasRefused;
    private int finalRefusals;
    private @Nullable DialDeadline deadline;

    /** Makes up for a report of the dialer that an error has lost. */
    void noticeSilentEnd() {
      if (connection != null) {
        if (connection.isClosed()) {
          lost(connection.whyClosed());
        }
      } else if (deadline == null || deadline.hasPassed(System.nanoTime())) {
        dialing = null; // The requests wait for the next attempt.
      }
    }

    @Override
    public void resolved(List<InetAddress> resolved) {
      hosts.onResolved(resolved);
    }

    @Override
    public @Nullable InetAddress lastHost() {
      return hosts.preferred();
    }

    @Override
    public void refused(Refusal refusal) {
      if (FINAL_REASONS.contains(RefusalFrames.reasonOf(refusal))) {
        finalRefusals++;
      } else {
        wasRefused = true;
      }
    }

    @Override
    public @Nullable Dialing heirOfSlow(Connection handshake) {
      if (closed || dialing != this || (slow != null && !slow.isClosed())) {
        return null;
      }
      slow = handshake;
      return new Dialing();
    }

    @Override
    public void established(Connection established) {
      if (closed || (dialing != this && !established.equals(slow))) {
        established.close("closed");
        return;
      }
      dialing = this;
      dropSlow(established);
      backoff.reset();
      connection = established;
      connectedAt = System.nanoTime();
      hostListener = null;
      hangUps = 0;
      bytesAtStatus = 0;
      if (!isOperator && !wasUnused) {
        LOG.info(
            "a client of {} is connected to {}{}",
            caller.clusterId(),
            address,
            hosts.describe(address));
      }
      wasUnused = false;
      established.channel().pipeline().addLast(new ResponseReader(established));
      flush();
    }

    @Override
    public void failed(DialFailure why) {
      if (dialing != this) {
        return;
      }
      dialing = null;
      // A proxy without its server hangs up too, so an application keeps trying.
      boolean hasHungUp = why.end() == Cause.HANG_UP;
      hangUps = hasHungUp ? hangUps + 1 : 0;
      boolean isFinal =
          finalRefusals >= Math.max(1, hosts.size()) || (isOperator && hangUps >= MAX_HANG_UPS);
      Unreachable message = new Unreachable(
          why.cause(),
          why.describe(address)
              + hosts.describe(address)
              + (hasHungUp && !why.isRejection() ? explainHangUp() : ""));
      if (!isOperator && !isFinal && why.end() != Cause.TIMEOUT) {
        backoff.onFailure(message, wasRefused, beganAt, System.nanoTime());
      }
      requests
          .remove(request -> true)
          .forEach(
              request -> request.fail(isFinal ? Delivery.REFUSED : Delivery.NOT_SENT, message));
    }

    private String explainHangUp() {
      return ". Perhaps a proxy accepts connections for a server that is down"
          + (hasAnswered ? "" : ", or only one end uses TLS")
          + ". An overloaded server also hangs up, after its handshakeTimeout";
    }

    @Override
    public void lost(String why) {
      if (dialing != this) {
        return;
      }
      dialing = null;
      connection = null;
      if (!isOperator && !closed && !isLeaving && !dialer.isClosing()) {
        LOG.info(
            "a client of {} has lost its connection to {}: {}",
            caller.clusterId(),
            address,
            Printable.of(why));
      }
      boolean keepsUnsent = isLeaving;
      isLeaving = false;
      requests
          .remove(request -> request.sent || !keepsUnsent)
          .forEach(request -> request.fail("connection to " + address + " lost: " + why));
      if (requests.hasUnsent()) {
        connect();
      }
    }
  }

  private final class ResponseReader extends FrameHandler {
    ResponseReader(Connection connection) {
      super(connection);
    }

    @Override
    public void onFrame(Frame frame) throws ProtocolException {
      if (frame.type() == FrameType.HOSTS && hostListener != null) {
        hostListener.accept(MemberHosts.read(frame.payload()));
      }
      if (frame.type() != FrameType.RESPONSE && frame.type() != FrameType.RESPONSES) {
        return;
      }
      answeredAt = System.nanoTime();
      hasAnswered = true;
      if (frame.type() == FrameType.RESPONSES) {
        Batch.read(frame, requests::onResponse);
      } else {
        requests.onResponse(frame);
      }
      leaveIfAnswered();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
      flush();
    }
  }
}
