// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport;

import static io.quorate.transport.Station.A;
import static io.quorate.transport.Station.B;
import static io.quorate.transport.Station.MEMBERS;
import static io.quorate.transport.Station.SECRET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.message.Message;
import io.quorate.message.types.Preview10;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.Member;
import io.quorate.model.UnknownFormatException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The packets on which servers of other releases rely. You may add samples, but never change one.
 */
class PacketFormatTest {
  private static final String MESSAGE = """
      01 01 0000000000000000 000161 000162 000000105040029ceea968f91e63789c5e45ec5f
      0000000000000004 0000000000000006 00 01 0000000000000000
      000000000000000000000000000000000000000000000000 000161 000162 0000000000000007 0a
      809826df
      """;
  private static final String QUESTION = """
      01 02 0000000000000000 000162 000161 00000000 0000000000000008 0000000000000000 01
      8d51ead7
      """;
  private static final String ANSWER = """
      01 03 0000000000000000 000161 000162 000000105040029ceea968f91e63789c5e45ec5f
      0000000000000004 0000000000000006 00 0000000000000008 00000000000000010000000000000002
      2149cf10
      """;
  private static final String LATER_FORMAT = """
      02 b34623a6
      """;

  private static byte[] bytes(String hex) {
    return HexFormat.of().parseHex(hex.replaceAll("\\s", ""));
  }

  @Test
  @DisplayName("a message, the question for the secret and its answer keep their bytes")
  void keepsTheBytes() {
    var members = MEMBERS.withDetails(new TreeMap<>(Map.of(B, Member.UNKNOWN.withDiskId(6))));
    Station a = new Station(new ClusterView(A, SECRET, 4, members));
    Station b = new Station(new ClusterView(B, ClusterNumber.UNKNOWN, 8, MEMBERS, true));
    Message message = new Preview10.Old(new TimeoutNow(LogId.FIRST, A, B, 7));
    a.transport.send(List.of(message));
    assertThat(a.flushTo(b)).containsExactly(bytes(MESSAGE));
    assertThat(b.flushTo(a)).containsExactly(bytes(QUESTION));
    assertThat(a.flushTo(b)).containsExactly(bytes(ANSWER));

    b.transport.update(GroupId.FIRST, new ClusterView(B, SECRET, 8, MEMBERS));
    b.inbox.arrived(A, bytes(MESSAGE));
    assertThat(b.received).containsExactly(SECRET, message);
  }

  @Test
  @DisplayName("a later format is not taken for damage")
  void laterFormat() {
    assertThatThrownBy(() -> Packet.fromBytes(bytes(LATER_FORMAT)))
        .isInstanceOf(UnknownFormatException.class);
  }
}
