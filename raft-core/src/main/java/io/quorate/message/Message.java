// SPDX-License-Identifier: Apache-2.0
package io.quorate.message;

import io.quorate.message.types.CoreMessage;
import io.quorate.message.types.ForwardingMessage;
import io.quorate.message.types.Preview10;
import io.quorate.message.types.ServerMessage;
import io.quorate.message.types.SnapshotChunk;
import io.quorate.message.types.SnapshotChunkResponse;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;

/**
 * A message from one server to another.
 *
 * <p>Messages may be lost, delayed, duplicated and reordered. A transport must never change a
 * message or deliver it to another server. {@link MessageCodec} converts every message to bytes.
 *
 * <p>The types of messages are no API, and change between releases. So a transport treats them all
 * alike.
 */
public sealed interface Message
    permits CoreMessage,
        ForwardingMessage,
        SnapshotChunk,
        SnapshotChunkResponse,
        ServerMessage,
        Preview10.Old {
  /**
   * Largest term, index or other count in a message. The core adds to these numbers, and the sums
   * must fit into a long. So a transport drops messages with larger numbers.
   */
  long MAX_COUNT = 1L << 62;

  /**
   * Largest difference between two terms that elections can cause. Each election increases the term
   * by one and takes a timeout, so only a faulty server can cause a larger difference.
   */
  long MAX_TERM_STEP = 1_000_000;

  /** Returns the group of the sender and the receiver. */
  default GroupId group() {
    return log().group();
  }

  /** Returns the log that this message refers to. */
  LogId log();

  /** Returns the sender. */
  NodeId from();

  /** Returns the receiver. */
  NodeId to();

  /**
   * Returns the current term of the sender. A pre-vote and its grant contain the term of the next
   * election instead, which the sender has not entered yet.
   */
  long term();

  /**
   * Returns the number of bytes that the entries or commands in this message count for in limits.
   */
  default long weight() {
    return 0;
  }

  /**
   * Returns whether this message should travel apart from the others, if the transport has a second
   * connection. That is so for the parts of a snapshot, behind which no heartbeat should wait, and
   * for news that must pass a clogged connection.
   */
  default boolean isOutOfBand() {
    return this instanceof SnapshotChunk || this instanceof CoreMessage.Replaced;
  }
}
