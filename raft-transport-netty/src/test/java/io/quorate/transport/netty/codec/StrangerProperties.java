// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.RaftCore;
import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.Effect;
import io.quorate.core.api.InitialState;
import io.quorate.core.api.Input;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.message.Message;
import io.quorate.message.types.AdminRequest;
import io.quorate.message.types.AdminRequest.Announce;
import io.quorate.message.types.AdminRequest.ChangeMembers;
import io.quorate.message.types.AdminRequest.TransferLeadership;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.CoreMessage;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.message.types.SnapshotChunk;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple;
import net.jqwik.api.constraints.Size;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages of a server that is not a member to a core. The messages pass the encoder and the
 * decoder. The core may stop with a reason, but it must never throw an exception.
 */
@Tag("slow")
class StrangerProperties {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");
  private static final NodeId STRANGER = NodeId.of("x");
  private static final long TIMEOUT = 1_000;

  @Property(seed = "1", tries = 2_000, edgeCases = EdgeCasesMode.NONE)
  @Label("a follower survives any messages of a stranger, or stops with a reason")
  void follower(@ForAll("messages") List<Message> messages, @ForAll @Size(max = 3) int[] noise)
      throws Exception {
    Server server = new Server();
    server.follow();
    assertThat(server.core.status().role()).isEqualTo(RaftRole.FOLLOWER);
    server.survives(messages, noise);
  }

  @Property(seed = "1", tries = 2_000, edgeCases = EdgeCasesMode.NONE)
  @Label("a leader survives any messages of a stranger, or stops with a reason")
  void leader(@ForAll("messages") List<Message> messages, @ForAll @Size(max = 3) int[] noise)
      throws Exception {
    Server server = new Server();
    server.lead();
    assertThat(server.core.status().role()).isEqualTo(RaftRole.LEADER);
    server.survives(messages, noise);
  }

  /** Mostly uses numbers close to those of the server, because they reach the most code. */
  @Provide
  Arbitrary<List<Message>> messages() {
    Arbitrary<Long> counts = Arbitraries.frequencyOf(
        Tuple.of(8, Arbitraries.longs().between(1, 5)),
        Tuple.of(1, Arbitraries.longs().between(Message.MAX_COUNT - 3, Message.MAX_COUNT)));
    return new AnyMessage(STRANGER, A, Arbitraries.just(LogId.FIRST), counts)
        .messages()
        .list()
        .ofMinSize(1)
        .ofMaxSize(3);
  }

  /** Server A of the cluster A, B and C, with a log in memory. */
  private static final class Server {
    final RaftCore core;
    private final MemoryLogStorage storage = MemoryLogStorage.create();
    private long now;

    Server() throws IOException {
      RecoveredLog log = RecoveredLog.bootstrap(ClusterConfiguration.ofVoters(List.of(A, B, C)));
      storage.write(List.of(LogWrite.base(GroupId.FIRST, log.base())));
      core = new RaftCore(
          GroupId.FIRST,
          A,
          CoreOptions.defaults(TIMEOUT, TIMEOUT / 10).with(options -> options.preVote = false),
          InitialState.of(log),
          new SplittableRandom(1),
          now);
    }

    /** Makes the server follow B, with three entries, two of them committed. */
    void follow() throws IOException {
      List<LogEntry> entries = List.of(command(1), command(2), command(3));
      step(new Input.Received(
          new AppendEntries(LogId.FIRST, B, A, 1, 1, EntryId.NONE, entries, 2, 0)));
    }

    /** Makes the server lead term 2, with three entries of B and one of its own. */
    void lead() throws IOException {
      follow();
      now += 3 * TIMEOUT;
      step(new Input.ElectionTimeout());
      step(new Input.Received(new RequestVoteResponse(LogId.FIRST, B, A, 2, true, 0)));
    }

    private static LogEntry command(long index) {
      return new LogEntry(index, 1, EntryKind.COMMAND, Bytes.utf8("command"));
    }

    void survives(List<Message> messages, int[] noise) throws Exception {
      for (Message message : messages) {
        Message decoded = decoded(message, noise);
        if (decoded instanceof SnapshotChunk chunk) {
          // The runtime collects the chunks, and gives the core only whole snapshots.
          step(new Input.Received(chunk.install()));
        } else if (decoded instanceof AdminRequest request) {
          // The runtime takes requests only from members, but a member can have the same bugs.
          if (request.operation() instanceof ChangeMembers asked) {
            step(new Input.Change(asked::change));
          } else if (request.operation() instanceof TransferLeadership asked) {
            step(new Input.Transfer(asked::target));
          } else if (request.operation() instanceof Announce announce) {
            step(new Input.Announced(B, announce.announcement()));
          }
        } else if (decoded instanceof CoreMessage) {
          step(new Input.Received(decoded));
        }
      }
      for (int i = 0; i < 3; i++) {
        now += TIMEOUT;
        step(new Input.TimePassed());
      }
    }

    /**
     * Encodes a message, changes some bytes and decodes it. Returns null if the decoder refuses it.
     */
    private static @Nullable Message decoded(Message message, int[] noise) {
      byte[] frame = Wire.encode(message);
      Wire.damage(frame, noise);
      try {
        return Wire.messages(Wire.decode(frame).get(0), STRANGER, A).getFirst();
      } catch (ProtocolException _) {
        return null;
      }
    }

    /** Carries out all effects, like the runtime. */
    private void step(Input input) throws IOException {
      core.step(now, input);
      for (List<Effect> effects = core.flush(now); !effects.isEmpty(); effects = core.flush(now)) {
        for (Effect effect : effects) {
          carryOut(effect);
        }
      }
    }

    private void carryOut(Effect effect) throws IOException {
      if (effect instanceof Effect.Persist persist) {
        if (!persist.isBarrier()) {
          storage.write(List.of(new LogWrite(
              GroupId.FIRST,
              persist.hardState(),
              persist.base(),
              persist.truncateFrom(),
              persist.entries())));
        }
        core.step(now, new Input.Persisted(persist.sequence()));
      } else if (effect instanceof Effect.Apply apply) {
        List<LogEntry> entries = apply.entries();
        core.step(now, new Input.Applied(entries.getLast().index()));
      } else if (effect instanceof Effect.Restore restore) {
        core.step(now, new Input.Restored(restore.snapshot().lastIncluded().index()));
      } else if (effect instanceof Effect.KeepSnapshot keep) {
        SnapshotMetadata snapshot = keep.snapshot();
        core.step(now, new Input.SnapshotCreated(snapshot));
      } else if (effect instanceof Effect.LoadEntries load) {
        core.step(now, load(load));
      }
    }

    private Input load(Effect.LoadEntries load) throws IOException {
      try {
        return new Input.EntriesLoaded(
            load.request(),
            storage.entries(GroupId.FIRST, load.from(), load.through(), load.maxBytes()));
      } catch (IllegalArgumentException _) {
        return new Input.EntriesMissing(load.request(), "missing");
      }
    }
  }
}
