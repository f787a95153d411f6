// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.only;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.model.EntryId;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A leader with 21 committed entries, and a follower c that has only the first one. */
class BacklogLogRetentionTest {
  private final Server server = new Server().becomeLeader();
  private long last = 1;

  BacklogLogRetentionTest() {
    server.receiveAccepted(C, 1);
    commit(20);
  }

  private void commit(int commands) {
    for (int i = 0; i < commands; i++) {
      server.propose("x");
    }
    last += commands;
    server.settle();
    server.receiveAccepted(B, last);
    server.flush();
    server.step(new Input.Applied(last));
    server.flush();
  }

  /** Lets an election timeout pass, in which c reaches this index. */
  private void reach(long index) {
    server.now += T;
    server.receiveAccepted(C, index);
    server.flush();
  }

  /** Takes a snapshot of all entries, and returns the index after which the log then begins. */
  private long compact() {
    server.compact(last);
    return base();
  }

  private long base() {
    server.flush();
    return server.core.status().base().index();
  }

  @Test
  @DisplayName("S10: the log keeps the entries of a follower as long as it gains")
  void gains() {
    for (long index = 3; index < 33; index += 2) {
      commit(1);
      reach(index);
      assertThat(compact()).isEqualTo(index);
    }
  }

  @Test
  @DisplayName("S10: the kept entries are removed when the follower has them, without a snapshot")
  void caughtUp() {
    reach(5);
    assertThat(compact()).isEqualTo(5);
    reach(10);
    assertThat(base()).isEqualTo(5);

    reach(last);
    assertThat(base()).isEqualTo(last);
  }

  @Test
  @DisplayName("S10: an older snapshot that arrives late does not keep further entries")
  void olderSnapshotArrivesLate() {
    reach(5);
    assertThat(compact()).isEqualTo(5);
    server.compact(15);

    reach(last);
    assertThat(base()).isEqualTo(last);
  }

  @Test
  @DisplayName("S10: a follower that has all entries of the snapshot holds nothing up")
  void aheadOfSnapshot() {
    reach(10);
    server.compact(8);
    assertThat(base()).isEqualTo(8);
  }

  @Test
  @DisplayName("S10: a follower that gains nothing holds the log for ten election timeouts")
  void gainsNothing() {
    for (long index = 2; index < 12; index++) {
      commit(2);
      reach(index);
      assertThat(compact()).isEqualTo(index);
    }
    commit(2);
    reach(12);
    assertThat(compact()).isEqualTo(last);
  }

  @Test
  @DisplayName("S10: the log keeps nothing for a follower that has failed")
  void failed() {
    assertThat(compact()).isEqualTo(last);
  }

  @Test
  @DisplayName("S10: the kept entries are removed when the follower stops receiving")
  void stops() {
    reach(5);
    assertThat(compact()).isEqualTo(5);

    server.now += 10 * T;
    assertThat(base()).isEqualTo(last);
  }

  @Test
  @DisplayName("S10: the kept entries are removed when the leader steps down")
  void stepsDown() {
    reach(5);
    assertThat(compact()).isEqualTo(5);

    server.step(new Input.StepDown());
    assertThat(base()).isEqualTo(last);
  }

  @Test
  @DisplayName("S10: a full disk frees the entries after a snapshot, and cancels that snapshot")
  void fullDisk() {
    long snapshot = compact();
    server.receiveAnswer(C, 2, new Refused(new EntryId(2, 1), new EntryId(1, 1)));
    assertThat(only(Effect.SendSnapshot.class, server.flush())).hasSize(1);
    commit(5);
    assertThat(compact()).isEqualTo(snapshot);

    server.step(new Input.DiskFull(true));
    List<Effect> effects = server.flush();

    assertThat(only(Effect.CancelSnapshot.class, effects)).hasSize(1);
    assertThat(base()).isEqualTo(last);
  }
}
