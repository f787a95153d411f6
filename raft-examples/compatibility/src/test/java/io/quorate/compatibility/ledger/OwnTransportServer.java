// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.ledger;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.message.Message;
import io.quorate.message.MessageCodec;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import io.quorate.transport.ByteTransport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/**
 * A server on a network of the application's own. Only types of the JDK reach the test, so the
 * releases can run in class loaders of one process.
 */
public final class OwnTransportServer
    implements UnaryOperator<String>, BiConsumer<String, byte[]>, AutoCloseable {
  private final Ledger ledger = new Ledger();
  private final NodeId self;
  private final BiConsumer<String, byte[]> network;
  private final RaftNode<String, Long> node;
  private volatile ByteTransport.Inbox inbox = (from, packet) -> {};

  /**
   * Starts a server.
   *
   * @param hasChannel whether it uses {@code ByteTransport}, or a whole transport of its own
   * @param network takes the name of the receiver, and the bytes
   */
  public OwnTransportServer(
      String name, Path data, boolean hasChannel, BiConsumer<String, byte[]> network)
      throws IOException {
    this.self = NodeId.of(name);
    this.network = network;
    var builder = RaftNode.builder(ledger, Codec.utf8())
        .config(LedgerServer.LARGE_CHUNKS)
        .transport(hasChannel ? ByteTransport.of(self, new Channel(), 9 << 20) : new Whole())
        .dataDirectory(data);
    List<NodeId> voters = List.of(NodeId.of("n1"), NodeId.of("n2"), NodeId.of("n3"));
    node = (Files.exists(data) ? builder.restart() : builder.bootstrap(voters)).start();
  }

  /** Takes the bytes of another server. */
  @Override
  public void accept(String from, byte[] packet) {
    inbox.arrived(NodeId.of(from), packet);
  }

  /** Carries out an operation, and returns its result. */
  @Override
  public String apply(String operation) {
    return String.valueOf(
        switch (operation) {
          case "write" -> node.propose("x").join().result();
          case "read" -> node.read(ledger::content).join().split(" ", -1).length;
          case "lead" -> node.transferLeadership(self).join();
          case "snapshot" -> node.snapshot().join().lastIncluded().index();
          case "first" -> node.status().firstIndex();
          case "findings" -> node.health().findings();
          default -> throw new IllegalArgumentException(operation);
        });
  }

  @Override
  public void close() {
    node.close();
  }

  private final class Channel implements ByteTransport.Channel {
    @Override
    public void start(ByteTransport.Inbox given) {
      inbox = given;
    }

    @Override
    public void send(NodeId to, byte[] packet) {
      network.accept(to.value(), packet);
    }

    @Override
    public void close() {}
  }

  private final class Whole implements Transport {
    @Override
    public NodeId self() {
      return self;
    }

    @Override
    public void start(Receiver receiver) {
      inbox = (from, packet) -> {
        try {
          receiver.receive(MessageCodec.decode(Bytes.wrap(packet)));
        } catch (IllegalArgumentException e) {
          System.err.println(self + " drops a message of " + from + ": " + e.getMessage());
        }
      };
    }

    @Override
    public void send(List<Message> messages) {
      for (Message message : messages) {
        network.accept(message.to().value(), MessageCodec.encode(message).toByteArray());
      }
    }

    @Override
    public void close() {
      inbox = (from, packet) -> {};
    }
  }
}
