// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport;

import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import java.io.IOException;

/**
 * A complete {@link Transport} over a network of your own, which only has to move bytes. Implement
 * {@link Channel}, and pass the result of {@link #of} to the builder of a node or a server.
 *
 * <p>The transport encodes each message as one packet with a checksum, and keeps clusters apart by
 * their secrets. It has no connections, so it survives lost packets and restarts. The last and the
 * next release understand its packets.
 *
 * <p>All servers of a cluster must use this transport. {@code RaftClient}, and with it the tool and
 * the cluster page, need the Netty transport.
 */
public final class ByteTransport {
  private ByteTransport() {}

  /**
   * The application's network. It knows the address of each server, including those that join
   * later.
   *
   * <p>The channel <b>must authenticate the server at the other end</b>, for example with mutual
   * TLS. Whoever can use the name of a member gets the cluster's secret, and can read and change
   * the state. Packets are not encrypted.
   */
  public interface Channel extends AutoCloseable {
    /**
     * Begins to listen, and to pass packets to the inbox. Called once, before the first
     * {@link #send}.
     */
    void start(Inbox inbox) throws IOException;

    /**
     * Sends a packet, or drops it. Several threads may call this method at once, also from within
     * {@link Inbox#arrived}.
     *
     * <ul>
     *   <li><b>Never block</b>, not even to connect. Drop the packet if the server is unknown or
     *       unreachable, or if its queue is full. A queue of 32 MiB for each server is enough.
     *   <li><b>Keep the order</b> of the packets to one server, and deliver each one whole.
     *   <li><b>Reconnect within a second</b> after a server has returned. A seed that has lost its
     *       disk forms a new cluster if it exchanges no packets with a member within three seconds.
     * </ul>
     *
     * @param packet bytes that now belong to the channel
     * @throws IOException to drop the packet, with a line in the log
     */
    void send(NodeId to, byte[] packet) throws IOException;

    /**
     * Releases the connections and threads. Called once, also if {@link #start} has failed or was
     * never called. A last {@link #send} may still be under way.
     */
    @Override
    void close() throws IOException;
  }

  /** The receiver of a channel's packets. */
  @FunctionalInterface
  public interface Inbox {
    /**
     * Takes one packet, on any thread. This method does not block, and keeps no reference to the
     * array. It logs and drops bytes that are no packet from this sender to this server. It may
     * call {@link Channel#send}, so hold no lock that this call needs.
     *
     * @param from server that the channel has authenticated
     */
    void arrived(NodeId from, byte[] packet);
  }

  /**
   * Returns a transport that starts and closes this channel.
   *
   * <p>The transport splits no message, and needs 64 KiB of a packet for headers. A node refuses to
   * start if {@code maxCommandBytes}, {@code maxBatchBytes} or the snapshots' {@code chunkBytes}
   * exceeds the rest. Packets of 9 MiB fit the defaults.
   *
   * @param maxPacketBytes size of the largest packet that the channels of all servers deliver
   * @throws IllegalArgumentException if that is less than 2 MiB, which forwarded commands need
   */
  public static Transport of(NodeId self, Channel channel, int maxPacketBytes) {
    return new ChannelTransport(self, channel, maxPacketBytes, System::nanoTime);
  }
}
