// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.counter;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.proto.Challenge;
import io.quorate.transport.netty.proto.Hello;
import io.quorate.transport.netty.proto.Introduction;
import io.quorate.transport.netty.proto.Lane;
import io.quorate.transport.netty.proto.Proof;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Speaks the protocol of servers and clients, and says what neither of them would say. */
final class HostilePeer implements Closeable {
  static final int HELLO = 1;
  static final int PING = 4;
  static final int CHALLENGE = 6;
  static final int PROOF = 7;
  static final int MESSAGE = 16;
  static final int REQUEST = 32;

  private static final int PREFIX_BYTES = 16;
  private static final int MAGIC = 0x51524154;

  private final Socket socket;

  HostilePeer(NodeAddress target) throws IOException {
    socket = new Socket(target.host(), target.port());
    socket.setSoTimeout(10_000);
  }

  /** Returns whether this server knows the number of its cluster. */
  static boolean knowsNumber(NodeId server, NodeAddress address) throws IOException {
    try (HostilePeer peer = new HostilePeer(address)) {
      peer.send(hello(NodeId.of("x9"), server, Lane.LANE_CONSENSUS));
      DataInputStream in = new DataInputStream(peer.socket.getInputStream());
      ByteBuffer prefix = ByteBuffer.wrap(in.readNBytes(PREFIX_BYTES));
      if (prefix.get(4) != CHALLENGE) {
        throw new IOException(server + " answered with a frame of type " + prefix.get(4));
      }
      Challenge challenge = Challenge.parseFrom(in.readNBytes(prefix.getInt(0)));
      return challenge.getIntroduction().getClusterHash() != 0;
    }
  }

  /** Returns whether a recorded server has proved something and then sent messages. */
  static boolean hasProvenMessages(byte[] recorded) {
    ByteBuffer frames = ByteBuffer.wrap(recorded);
    if (recorded.length < 1_000) {
      return false;
    }
    int second = PREFIX_BYTES + frames.getInt(0);
    return frames.get(second + 4) == PROOF && frames.getInt(second) > 0;
  }

  /** Returns the first words of a server. */
  static byte[] hello(NodeId self, NodeId target, Lane lane) {
    return frame(
        HELLO,
        hello(lane)
            .setNodeId(self.value())
            .setExpectedNodeId(target.value())
            .setIntroduction(
                Introduction.newBuilder().setNonce(ByteString.copyFromUtf8("x".repeat(16))))
            .build());
  }

  /** Returns the first words of a client. */
  static byte[] clientHello() {
    return frame(HELLO, hello(Lane.LANE_CLIENT).build());
  }

  private static Hello.Builder hello(Lane lane) {
    return Hello.newBuilder()
        .setMagic(MAGIC)
        .setMinVersion(5)
        .setMaxVersion(5)
        .setClusterId("counter")
        .setLane(lane);
  }

  /** Returns the proof of somebody who does not know the number of the cluster. */
  static byte[] wrongProof() {
    return frame(
        PROOF, Proof.newBuilder().setProof(ByteString.copyFrom(new byte[32])).build());
  }

  /** Returns a frame with this header and this payload. */
  static byte[] frame(int type, MessageLite header, byte... payload) {
    byte[] head = header.toByteArray();
    ByteBuffer body =
        ByteBuffer.allocate(head.length + payload.length).put(head).put(payload);
    return ByteBuffer.allocate(PREFIX_BYTES + body.capacity())
        .put(prefix(type, head.length, body.capacity(), checksum(body.flip())))
        .put(body.rewind())
        .array();
  }

  /** Returns the start of a frame whose body has this size. */
  static byte[] prefix(int type, int headerBytes, int bodyBytes, int bodyChecksum) {
    ByteBuffer prefix = ByteBuffer.allocate(PREFIX_BYTES)
        .putInt(bodyBytes)
        .putInt(type << 24 | headerBytes)
        .putInt(bodyChecksum);
    return prefix.putInt(checksum(prefix.duplicate().flip())).array();
  }

  static int checksum(ByteBuffer bytes) {
    CRC32C checksum = new CRC32C();
    checksum.update(bytes);
    return (int) checksum.getValue();
  }

  static byte[] joined(byte[]... parts) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      all.writeBytes(part);
    }
    return all.toByteArray();
  }

  void send(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
  }

  /** Sends nothing more, and waits until the server has read everything and closed. */
  void finish() throws IOException {
    socket.shutdownOutput();
    socket.getInputStream().transferTo(OutputStream.nullOutputStream());
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
