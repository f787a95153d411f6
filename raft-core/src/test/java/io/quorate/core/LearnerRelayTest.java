// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.entry;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.sentAfterWrite;
import static io.quorate.core.Server.storedLog;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Reconfiguration.Impossible;
import io.quorate.core.api.Effect;
import io.quorate.core.api.InitialState;
import io.quorate.core.api.Input;
import io.quorate.message.Message;
import io.quorate.message.types.CopiedEntries;
import io.quorate.message.types.CopyEntries;
import io.quorate.model.EntryId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Late and repeated messages between a learner and the member from which it copies the log. */
class LearnerRelayTest {
  private static Server learner() throws Impossible {
    return new Server(
        Server.options().with(options -> options.relayFrom = C),
        RecoveredLog.bootstrap(
            Reconfiguration.target(voters(B, C), MembershipChange.NONE.addLearner(A))));
  }

  private static List<Message> copy(Server learner, long term, EntryId previous, LogEntry entry) {
    learner.receive(new CopiedEntries(LogId.FIRST, C, A, term, previous, List.of(entry)));
    List<Effect> effects = learner.settle();
    return Stream.concat(sent(effects).stream(), sentAfterWrite(effects).stream())
        .toList();
  }

  @Test
  @DisplayName("a learner ignores entries after a gap, and asks for more only once")
  void gapAndRepetition() throws Impossible {
    Server learner = learner();
    assertThat(copy(learner, 1, new EntryId(1, 1), entry(2, 1))).isEmpty();
    assertThat(learner.core.status().last()).isEqualTo(EntryId.NONE);

    assertThat(copy(learner, 1, EntryId.NONE, entry(1, 1)))
        .containsExactly(new CopyEntries(LogId.FIRST, A, C, 1, new EntryId(1, 1)));
    assertThat(copy(learner, 1, EntryId.NONE, entry(1, 1))).isEmpty();
  }

  @Test
  @DisplayName("a learner does not report copied entries to the leader of an earlier term")
  void formerLeader() throws Impossible {
    Server learner = learner();
    learner.receiveAppend(B, 1, EntryId.NONE, 0);
    learner.settle();

    assertThat(copy(learner, 2, EntryId.NONE, entry(1, 1)))
        .extracting(Message::to)
        .containsExactly(C);
  }

  @Test
  @DisplayName("a source that has not heard its leader for a long time does not answer")
  void cutOff() {
    Server source = new Server();
    source.receiveAppend(B, 1, EntryId.NONE, 1, entry(1, 1));
    source.settle();
    source.now += 2 * T;
    source.receive(new CopyEntries(LogId.FIRST, C, A, 1, EntryId.NONE));
    assertThat(sent(source.flush())).isEmpty();

    source.receiveAppend(B, 1, new EntryId(1, 1), 1);
    assertThat(sent(source.flush())).hasAtLeastOneElementOfType(CopiedEntries.class);
  }

  @Test
  @DisplayName(
      "a learner does not copy from its leader, to a full disk, or from a server that is no member")
  void noSource() throws Impossible {
    Server ofLeader = learner();
    ofLeader.receiveAppend(C, 1, EntryId.NONE, 0);
    assertThat(copy(ofLeader, 1, EntryId.NONE, entry(1, 1)))
        .noneMatch(CopyEntries.class::isInstance);
    assertThat(ofLeader.core.status().last()).isEqualTo(EntryId.NONE);

    Server full = learner();
    full.step(new Input.DiskFull(true));
    assertThat(copy(full, 1, EntryId.NONE, entry(1, 1))).isEmpty();

    Server ofStranger = new Server(
        Server.options().with(options -> options.relayFrom = C), RecoveredLog.bootstrap(voters(B)));
    assertThat(copy(ofStranger, 1, EntryId.NONE, entry(1, 1))).isEmpty();
    assertThat(ofStranger.core.status().last()).isEqualTo(EntryId.NONE);
  }

  @Test
  @DisplayName("a source reads older entries from its disk once, and only for members")
  void fromDisk() {
    Server source = new Server(
        Server.options(), new InitialState(storedLog(new HardState(1, null, 1), 1), null, 1));
    source.now = T;
    source.receiveAppend(B, 1, new EntryId(1, 1), 1);
    source.receive(new CopyEntries(LogId.FIRST, NodeId.of("stranger"), A, 1, EntryId.NONE));
    source.receive(new CopyEntries(LogId.FIRST, C, A, 1, EntryId.NONE));
    List<Effect.LoadEntries> loads = only(Effect.LoadEntries.class, source.settle());
    assertThat(loads).hasSize(1);

    source.step(new Input.EntriesLoaded(loads.get(0).request() + 1, List.of(entry(1, 1, "other"))));
    source.step(new Input.EntriesLoaded(loads.get(0).request(), List.of(entry(1, 1))));
    assertThat(sent(source.flush()))
        .containsExactly(
            new CopiedEntries(LogId.FIRST, A, C, 1, EntryId.NONE, List.of(entry(1, 1))));
  }
}
