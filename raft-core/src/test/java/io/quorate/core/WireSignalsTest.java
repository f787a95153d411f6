// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.WireSentinels;
import io.quorate.message.AdminRequest;
import io.quorate.message.AdminResponse;
import io.quorate.message.PreVoteResponse;
import io.quorate.message.Propose;
import io.quorate.message.ReadIndex;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.LogId;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Servers of earlier releases send and expect exactly these values. */
class WireSignalsTest {
  private static final LogId LOG = LogId.FIRST;
  private static final Propose PROPOSE =
      new Propose(LOG, A, B, 3, 9, EntryKind.SESSION_COMMAND, List.of(Bytes.utf8("x")));

  private static AdminRequest request(long number) {
    return new AdminRequest(LOG, A, B, 3, number, new AdminRequest.TransferLeadership(null));
  }

  private static AdminResponse answer(long number, AdminResponse.Outcome outcome) {
    return new AdminResponse(LOG, B, A, 3, number, outcome);
  }

  @Test
  @DisplayName("a negative number says that the caller insists")
  void insisting() {
    assertThat(WireSentinels.adminNumber(7, true)).isEqualTo(-7);
    assertThat(WireSentinels.adminNumber(7, false)).isEqualTo(7);
    assertThat(WireSentinels.insists(request(-7))).isTrue();
    assertThat(WireSentinels.insists(request(0))).isFalse();
  }

  @Test
  @DisplayName("only a declined answer with the number 0 gives the reason for an overload")
  void overload() {
    AdminResponse notice = answer(0, new AdminResponse.Declined("full"));

    assertThat(WireSentinels.overloadNotice(PROPOSE, "full")).isEqualTo(notice);
    assertThat(WireSentinels.overloadReason(notice)).isEqualTo("full");
    assertThat(WireSentinels.overloadReason(answer(1, notice.outcome()))).isNull();
    assertThat(WireSentinels.overloadReason(answer(0, new AdminResponse.UnderWay(""))))
        .isNull();
  }

  @Test
  @DisplayName("a call is a read with the number 0, and the other signals are refused pre-votes")
  void unasked() {
    assertThat(WireSentinels.call(LOG, A, B, 3)).isEqualTo(new ReadIndex(LOG, A, B, 3, 0));
    assertThat(WireSentinels.wakeUp(LOG, A, B, 3, 5))
        .isEqualTo(new PreVoteResponse(LOG, A, B, 3, false, 5, 0));
    assertThat(WireSentinels.removalNotice(PROPOSE, 4, 5, 6))
        .isEqualTo(new PreVoteResponse(LOG, B, A, 4, false, 5, 6));
  }

  @Test
  @DisplayName("the highest bit asks to spread the leaders by priority")
  void byPriority() {
    assertThat(WireSentinels.byPriority(7)).isEqualTo(Long.MIN_VALUE + 7);
    assertThat(WireSentinels.isByPriority(Long.MIN_VALUE + 7)).isTrue();
    assertThat(WireSentinels.isByPriority(7)).isFalse();
  }

  @Test
  @DisplayName("the mark of a chained message keeps the numbers rising")
  void chained() {
    long number = 3 * WireSentinels.PROPOSE_STEP;
    assertThat(WireSentinels.chained(number)).isEqualTo(1023);
    assertThat(WireSentinels.unchained(1023)).isEqualTo(number);
    assertThat(WireSentinels.unchained(1022)).isEqualTo(1022);
  }
}
