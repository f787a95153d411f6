// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.preview10;

import static io.quorate.transport.netty.preview10.HeaderReader.count;

import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.FollowerReport;
import io.quorate.model.EntryId;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.StateDigest;
import io.quorate.transport.netty.codec.Batch;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.codec.ProtocolException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads the small appends and acknowledgements that share a frame.
 *
 * <pre>
 *   each message     size of the rest (4)  kind (1)  flags (1)  group  term  session  round
 *   append           previous index  previous term  commit index  count (4)  entries
 *   acknowledgement  match index  disk  last applied  failed index  promise  election timeout
 *                    clock  digest index  digest
 * </pre>
 *
 * <p>A field without a size has 8 bytes.
 */
final class MergedMessages {

  private static final byte APPEND = 1;
  private static final byte ACKNOWLEDGEMENT = 2;

  private static final int COMMON_BYTES = Integer.BYTES + 2 + 4 * Long.BYTES;

  // The flags. An append has only the first one.
  private static final int QUIESCENT = 1;
  private static final int APPLIED_BEFORE = 2;
  private static final int NEEDS_SNAPSHOT = 4;
  private static final int DISK_FULL = 8;
  private static final int RELAYED = 16;

  private MergedMessages() {}

  /**
   * Reads the messages of a frame, in order. An invalid message costs no other one, unless its size
   * is wrong.
   *
   * @param from server at the other end of the connection
   * @param to this server
   */
  static void read(
      Frame frame,
      NodeId from,
      NodeId to,
      Consumer<Message> onMessage,
      Consumer<ProtocolException> onInvalid) {
    ByteBuffer in = frame.payloadBuffer();
    int end = in.limit();
    if (in.remaining() > Batch.MAX_BYTES) {
      onInvalid.accept(new ProtocolException(frame + " exceeds the limit of " + Batch.MAX_BYTES));
      return;
    }
    while (in.hasRemaining()) {
      int bytes = in.remaining() < COMMON_BYTES ? 0 : in.getInt();
      if (bytes < COMMON_BYTES - Integer.BYTES || bytes > in.remaining()) {
        onInvalid.accept(new ProtocolException("a merged message is incomplete"));
        return;
      }
      int next = in.position() + bytes;
      try {
        onMessage.accept(readOne(in.limit(next), from, to));
      } catch (ProtocolException e) {
        onInvalid.accept(e);
      }
      in.limit(end).position(next);
    }
  }

  private static Message readOne(ByteBuffer in, NodeId from, NodeId to) throws ProtocolException {
    try {
      byte kind = in.get();
      int flags = in.get();
      LogId log = new LogId(new GroupId(in.getLong()), Fork.NONE);
      long term = count("term", in.getLong());
      long session = count("session", in.getLong());
      long round = count("round", in.getLong());
      if (kind == APPEND) {
        EntryId previous = HeaderReader.id(in.getLong(), in.getLong());
        long commit = count("leader commit", in.getLong());
        List<LogEntry> entries = EntriesPayload.read(in, in.getInt(), previous.index() + 1);
        boolean isQuiescent = (flags & QUIESCENT) != 0;
        return new AppendEntries(
            log, from, to, term, session, previous, entries, commit, round, isQuiescent);
      } else if (kind == ACKNOWLEDGEMENT) {
        Accepted accepted = new Accepted(count("match index", in.getLong()));
        long disk = in.getLong();
        return new AppendEntriesResponse(
            log, from, to, term, session, round, accepted, disk, readReport(in, flags));
      }
      throw new ProtocolException("a merged message has the unknown kind " + kind);
    } catch (IllegalArgumentException e) {
      throw new ProtocolException("invalid message: " + e.getMessage(), e);
    } catch (BufferUnderflowException e) {
      throw new ProtocolException("a merged message is too short for its kind", e);
    }
  }

  private static FollowerReport readReport(ByteBuffer in, int flags) {
    return new FollowerReport(
        count("last applied", in.getLong()),
        count("failed index", in.getLong()),
        (flags & APPLIED_BEFORE) != 0,
        (flags & NEEDS_SNAPSHOT) != 0,
        count("promise", in.getLong()),
        count("election timeout", in.getLong()),
        (flags & QUIESCENT) != 0,
        (flags & DISK_FULL) != 0,
        (flags & RELAYED) != 0,
        count("clock", in.getLong()),
        new StateDigest(count("digest index", in.getLong()), in.getLong()));
  }
}
