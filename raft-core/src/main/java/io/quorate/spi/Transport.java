// SPDX-License-Identifier: Apache-2.0
package io.quorate.spi;

import io.quorate.message.Message;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries messages between the servers of a cluster. To use a network of your own, implement only
 * the channel of a {@link io.quorate.transport.ByteTransport}.
 *
 * <h2>Lifecycle</h2>
 *
 * The application creates the transport with the server's id and the addresses of the other
 * servers. {@link #start} begins to listen and to connect. {@link #close} ends both. When it has
 * returned, the transport no longer calls the receiver.
 *
 * <h2>Threads</h2>
 *
 * Any thread may call {@link #send}, which never blocks. The transport calls the receiver from its
 * own threads, so the receiver must not block either. Messages of the same sender are delivered one
 * at a time.
 *
 * <h2>Delivery</h2>
 *
 * A message can be lost, delayed or duplicated without notice. Raft retransmits the messages that
 * matter.
 *
 * <p>Messages from one server to another arrive in the order in which they were sent, unless a
 * message is lost. Those that are {@linkplain Message#isOutOfBand out of band} need to keep their
 * order only among themselves.
 *
 * <p>Messages are never changed, and never delivered to the wrong server. Both servers check the
 * cluster and the node id when they connect.
 *
 * <p>{@link io.quorate.message.MessageCodec} converts messages to bytes and back.
 *
 * <h2>Failure</h2>
 *
 * An unreachable server is not an error. The transport drops messages to this server and
 * reconnects. It also drops messages that do not fit into its bounded queue.
 */
public interface Transport extends AutoCloseable {
  /** Kind of the {@link Finding} about a server that others reach, and this one does not. */
  String UNREACHABLE = "unreachable";

  /** Receives the messages that arrive at this server. */
  @FunctionalInterface
  interface Receiver {
    /** Receives a message to this server. Must not block or throw an exception. */
    void receive(Message message);

    /**
     * Receives messages that have arrived together. The receiver may do all its work on the thread
     * of the transport, which saves waking another one. So this thread must hold no lock. Must not
     * block or throw an exception.
     */
    default void receive(List<Message> messages) {
      messages.forEach(this::receive);
    }

    /**
     * Offers the thread on which the transport sends its messages. The receiver may use it for work
     * that never blocks, which saves waking another thread. The transport calls this method at most
     * once, while it starts.
     *
     * @param thread runs each task later and without a lock. After the transport is closed, it
     *     throws an exception for each task that it will not run.
     */
    default void threadOffered(Executor thread) {}

    /**
     * Receives the number of a group's cluster from a member. The transport calls this method only
     * on a server that does not know the number, and only after this server has asked that member.
     * Must not block or throw an exception.
     */
    default void clusterTold(GroupId group, ClusterNumber cluster) {}

    /**
     * Returns whether this server has stored a log of a group, even if the group does not run. The
     * transport must not tell a seed without data that such a group is missing, because the seed
     * would form a second cluster. A new group counts only after its first
     * {@link Transport#update}.
     *
     * <p>A receiver that wraps another one should pass this method on. Must not block or throw an
     * exception.
     */
    default boolean hasLog(GroupId group) {
      return false;
    }

    /**
     * Receives a request of a remote client. The answer may come later, from any thread. Must not
     * block or throw an exception.
     *
     * @param role role that the client has proved
     */
    default void request(Bytes request, ClientRole role, Consumer<Bytes> responder) {}

    /**
     * Reports that the process of another server has ended: this server was connected to it, and
     * now its machine refuses the connection. A lost connection alone is no proof, because the
     * network may have failed.
     *
     * <p>The transport repeats the call for each refused attempt, until it is connected again. Must
     * not block or throw an exception.
     */
    default void processEnded(NodeId server) {}

    /**
     * Reports that a message from another server takes long: its bytes arrive, but it is not
     * complete. Heartbeats wait behind it, so the report delays elections. It never confirms a
     * lease or a read.
     *
     * <p>The transport repeats the call about every 50 ms while bytes arrive, but not for one that
     * is {@linkplain Message#isOutOfBand out of band}. Without these calls, a message must arrive
     * within the election timeout. Must not block or throw an exception.
     */
    default void bytesArriving(NodeId from) {}

    /**
     * Reports the same as {@link #bytesArriving} to the sender of the message: the other server has
     * said that the bytes arrive. A leader then waits longer for its answers. Must not block or
     * throw an exception.
     */
    default void bytesDelivered(NodeId to) {}
  }

  /** Returns the id of the server that uses this transport. */
  NodeId self();

  /**
   * Returns the name of the cluster, or an empty string if it has none. A server refuses a data
   * directory that it has used under another name.
   */
  default String clusterName() {
    return "";
  }

  /**
   * Returns the address at which the others reach this server now, or an empty string if only they
   * know that. The server writes the address into the configuration, where it replaces another one.
   */
  default String address() {
    return "";
  }

  /**
   * Returns the address at which this server listens for clients, or an empty string if that is its
   * address for servers. The server announces it as the attribute {@code quorate.clients}.
   */
  default String addressForClients() {
    return "";
  }

  /**
   * Checks whether the transport may start. The server calls this method before it opens its data
   * directory.
   *
   * @throws IOException if it may not. The message says what to set.
   */
  default void checkSettings() throws IOException {}

  /**
   * Returns whether the application has said that it trusts everybody who reaches this transport,
   * which has no certificates. A group that serves clients then lets them administer it too.
   */
  default boolean isOnTrustedNetwork() {
    return false;
  }

  /**
   * Starts to receive messages and to connect. Called once.
   *
   * @throws IOException if the transport cannot listen on its address. The message contains the
   *     address and the reason.
   */
  void start(Receiver receiver) throws IOException;

  /**
   * Sends each message to the server that the message names, in the order of the list. A batch
   * costs little more than a single message, so callers should collect messages.
   */
  void send(List<Message> messages);

  /**
   * Sets what this server knows about the cluster of one group. The node calls this method before
   * the group sends its first message, and after every change.
   *
   * <p>The transport connects to the other members at the addresses in the configuration. If such
   * an address is empty, the transport uses an address from another source, such as its own
   * settings. {@link ClusterView#judge} decides which servers may exchange messages. If a member
   * does not know the number of the cluster, the transport sends the number to it.
   */
  default void update(GroupId group, ClusterView view) {}

  /** Forgets the cluster of a group, because this server no longer takes part in the group. */
  default void forget(GroupId group) {}

  /**
   * Sets the addresses that the application has given to the node. The transport uses them for
   * members that do not answer at the address in the configuration, because they may have moved.
   */
  default void seeds(Map<NodeId, String> addresses) {}

  /**
   * Begins to check that no seed of a group belongs to another cluster, until {@link #forget}. The
   * node calls this method after its first {@link #update}, and holds its requests until the first
   * verdict. By default, nothing is checked.
   *
   * @param seeds the seeds as voters, with their addresses
   * @param verdicts takes the reason why the group must refuse requests, or null if it may serve.
   *     It does not block.
   */
  default void checkSeeds(
      GroupId group, ClusterConfiguration seeds, Consumer<@Nullable String> verdicts) {
    verdicts.accept(null);
  }

  /**
   * Returns how long a seed without data listens before it forms the cluster of a group. A cluster
   * that has grown beyond its seeds may exist already, and its members need time to call. Must not
   * block.
   *
   * @param seeds all seeds, including this server
   * @param usual time for a transport that knows nothing about its callers
   */
  default Duration listenTime(GroupId group, Collection<NodeId> seeds, Duration usual) {
    return usual;
  }

  /**
   * Checks whether other servers could connect to a member at this address. The node calls this
   * method before it changes the configuration.
   *
   * @param address address for the new configuration, or empty if it will contain none
   * @throws IllegalArgumentException if other servers could not connect. The message says what to
   *     do.
   */
  default void checkAddress(NodeId member, String address) {}

  /**
   * Returns why this server cannot send messages to another one now, for the finding about that
   * server. Returns null if it can, or if the transport does not know. Must not block.
   */
  default @Nullable Unreachable whyUnreachable(NodeId server) {
    return null;
  }

  /**
   * Returns whether another server runs, but cannot talk to this one because of the network. That
   * is so if the connection between them is missing and a third server reaches the other one. One
   * of the two then has a finding of the kind {@link #UNREACHABLE}. Must not block.
   */
  default boolean isCutOff(NodeId server) {
    return false;
  }

  /**
   * Returns the problems of connections and certificates that an operator should solve. Must not
   * block.
   *
   * <p>A server that nobody reaches is no such problem, because the leader reports it. If only this
   * server cannot reach another one, the finding has the kind {@link #UNREACHABLE}.
   */
  default List<Finding> findings() {
    return List.of();
  }

  /** Returns the number of open connections of remote clients. Must not block. */
  default int connectedClients() {
    return 0;
  }

  /**
   * Returns the maximum size of the payloads of all entries in one message, in bytes. Leave room
   * for the headers, which come on top. The transport drops larger messages. By default there is no
   * limit.
   */
  default long maxEntryBytes() {
    return Long.MAX_VALUE;
  }

  /** Stops the transport and releases its resources. A second call does nothing. */
  @Override
  void close();
}
