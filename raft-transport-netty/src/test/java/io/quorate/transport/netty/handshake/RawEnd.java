// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import com.google.protobuf.MessageLite;
import io.quorate.message.Message;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.TransportListener;
import io.quorate.transport.netty.cluster.ClusterRegistry;
import io.quorate.transport.netty.cluster.GroupView;
import io.quorate.transport.netty.codec.BytesPayload;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.codec.FrameDecoder;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.Versions;
import io.quorate.transport.netty.codec.Wire;
import io.quorate.transport.netty.connection.DialFailure;
import io.quorate.transport.netty.events.ConnectionEvents;
import io.quorate.transport.netty.events.Reachability;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.proto.Challenge;
import io.quorate.transport.netty.proto.Hello;
import io.quorate.transport.netty.proto.Lane;
import io.quorate.transport.netty.proto.Proof;
import io.quorate.transport.netty.proto.RequestHeader;
import io.quorate.transport.netty.proto.Welcome;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLException;

/** One end of a connection whose frames the test itself sends and reads. */
public final class RawEnd implements Closeable {
  private final List<Message> unread = new ArrayList<>();

  public static final int MAGIC = Handshake.MAGIC;

  private static final int DEADLINE_MILLIS = 30_000;

  private final Socket socket;
  private final InputStream input;

  private RawEnd(Socket socket) throws IOException {
    this.socket = socket;
    socket.setSoTimeout(DEADLINE_MILLIS);
    input = new BufferedInputStream(socket.getInputStream());
  }

  public static RawEnd connect(SocketAddress address) throws IOException {
    Socket socket = new Socket();
    socket.connect(address, DEADLINE_MILLIS);
    return new RawEnd(socket);
  }

  public static RawEnd of(Socket socket) throws IOException {
    return new RawEnd(socket);
  }

  /**
   * Waits for a connection on which the other end speaks. After a pause, a {@link Dialer} may open
   * two connections, and it closes one of them without a word.
   */
  public static RawEnd accept(ServerSocket server) throws IOException {
    server.setSoTimeout(DEADLINE_MILLIS);
    RawEnd end = new RawEnd(server.accept());
    while (!end.hasInput()) {
      end.close();
      end = new RawEnd(server.accept());
    }
    return end;
  }

  /** Waits for the next byte and leaves it unread. Returns false if the connection has ended. */
  private boolean hasInput() throws IOException {
    try {
      input.mark(1);
      boolean hasInput = input.read() >= 0;
      input.reset();
      return hasInput;
    } catch (SocketException | SSLException _) {
      return false;
    }
  }

  /** Listens on a free local port. */
  public static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
  }

  public static NodeAddress addressOf(ServerSocket server) {
    return new NodeAddress("127.0.0.1", server.getLocalPort());
  }

  public static NodeAddress addressOf(NettyTransport transport) {
    return new NodeAddress("127.0.0.1", transport.localAddress().getPort());
  }

  public void send(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
  }

  public void send(FrameType type, MessageLite header) throws IOException {
    send(Wire.encode(type, header));
  }

  /** Returns the Hello of a server that has not told its address. */
  public static Hello.Builder hello(String cluster, NodeId self, NodeId expected) {
    LocalEnd local = localEnd(cluster, ClusterView.ofNewServer(self));
    GroupView own = local.clusters().commonWith(expected, GroupId.FIRST);
    return Handshake.nodeHello(
        new CallingEnd.Node(local, Lane.LANE_CONSENSUS, expected, own, true),
        InetSocketAddress.createUnresolved("here", 1))
        .toBuilder();
  }

  public static Hello.Builder clientHello(String cluster) {
    return Handshake.clientHello(cluster).toBuilder();
  }

  /** Returns the end of a server with this view of its cluster. */
  public static LocalEnd localEnd(String cluster, ClusterView view) {
    return localEnd(cluster, view, message -> {});
  }

  public static LocalEnd localEnd(String cluster, ClusterView view, Transport.Receiver receiver) {
    ClusterRegistry clusters = new ClusterRegistry(view.self(), List.of());
    clusters.update(GroupId.FIRST, view);
    return new LocalEnd(
        view.self(),
        Untimed.settings(cluster),
        new OwnAddress(null, new NodeAddress("127.0.0.1", 0)),
        clusters,
        new ConnectionEvents(
            view.self(),
            new Reachability(view.self(), Duration.ofSeconds(1)),
            new TransportListener() {},
            Runnable::run),
        new SeedCallers(
            (address, caller, attempt) -> attempt.failed(DialFailure.of("this end calls nobody"))),
        receiver);
  }

  /** Answers a Hello, as a server of a new cluster without a secret. */
  public void sayWelcome(String cluster, NodeId self) throws IOException {
    send(FrameType.CHALLENGE, Challenge.newBuilder().setNodeId(self.value()).build());
    if (read().type() != FrameType.PROOF) {
      throw new IOException("no proof");
    }
    sayWelcomeToClient(cluster, self);
  }

  /** Answers the Hello of a client. */
  public void sayWelcomeToClient(String cluster, NodeId self) throws IOException {
    send(
        FrameType.WELCOME,
        Welcome.newBuilder()
            .setVersion(Versions.OWN.max())
            .setClusterId(cluster)
            .setNodeId(self.value())
            .build());
  }

  public void sayHello(Hello.Builder hello) throws IOException {
    send(FrameType.HELLO, hello.build());
  }

  /**
   * Performs a handshake, as a server of a new cluster without a secret. Returns the last frame of
   * the other end.
   */
  public Frame enter(Hello.Builder hello) throws IOException {
    sayHello(hello);
    Frame answer = read();
    if (answer.type() != FrameType.CHALLENGE) {
      return answer;
    }
    sayProof();
    return read();
  }

  /** Performs the handshake of a client, sends exactly these bytes, and returns the response. */
  public Bytes askAsClient(String cluster, Bytes request) throws IOException {
    if (enter(clientHello(cluster)).type() != FrameType.WELCOME) {
      throw new IOException("no welcome");
    }
    send(Wire.encode(
        FrameType.REQUEST, RequestHeader.getDefaultInstance(), new BytesPayload(request)));
    Frame frame = read();
    while (frame.type() != FrameType.RESPONSE) {
      frame = read();
    }
    return frame.payload();
  }

  /** Answers a Challenge, as a server that does not know the secret. */
  public void sayProof() throws IOException {
    send(FrameType.PROOF, Proof.getDefaultInstance());
  }

  /** Waits for the next frame. */
  public Frame read() throws IOException {
    DataInputStream in = new DataInputStream(input);
    byte[] prefix = in.readNBytes(FrameDecoder.PREFIX_BYTES);
    int bodyBytes = new DataInputStream(new ByteArrayInputStream(prefix)).readInt();
    List<Frame> frames = Wire.decode(prefix, in.readNBytes(bodyBytes));
    if (frames.size() != 1) {
      throw new IOException("expected a frame and got " + frames);
    }
    return frames.get(0);
  }

  /** Waits for the next message, and ignores pings and introductions of groups. */
  public Message readMessage(NodeId from, NodeId to) throws IOException {
    while (unread.isEmpty()) {
      Frame frame = read();
      if (frame.type() != FrameType.PING && frame.type() != FrameType.GROUP) {
        unread.addAll(Wire.messages(frame, from, to));
      }
    }
    return unread.removeFirst();
  }

  /** Waits until the other end closes the connection, and ignores what it still sends. */
  public boolean isClosedByOther() throws IOException {
    try {
      input.readAllBytes();
      return true;
    } catch (SocketException _) {
      return true;
    }
  }

  /** Resets the connection, as a broken network device does. */
  public void reset() throws IOException {
    socket.setSoLinger(true, 0);
    socket.close();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
