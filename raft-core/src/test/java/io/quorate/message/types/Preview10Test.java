// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.fixtures.Frozen;
import io.quorate.message.Message;
import io.quorate.message.MessageCodec;
import io.quorate.message.types.CheckMessage.BacklogRequest;
import io.quorate.message.types.CheckMessage.BacklogResponse;
import io.quorate.message.types.CheckMessage.BacklogResponse.Backlogs;
import io.quorate.message.types.CheckMessage.CommitDelay;
import io.quorate.message.types.CheckMessage.DigestReport;
import io.quorate.message.types.CheckMessage.DigestVerdict;
import io.quorate.message.types.CheckMessage.Wait;
import io.quorate.message.types.CoreMessage.Call;
import io.quorate.message.types.CoreMessage.Removed;
import io.quorate.message.types.CoreMessage.Replaced;
import io.quorate.message.types.CoreMessage.WakeUp;
import io.quorate.message.types.ForwardingMessage.Overloaded;
import io.quorate.message.types.Preview10.Old;
import io.quorate.message.types.ProposeResponse.Result;
import io.quorate.message.types.Ruling.Blame;
import io.quorate.message.types.ServerMessage.GroupDataRequest;
import io.quorate.message.types.ServerMessage.GroupDataResponse;
import io.quorate.message.types.ServerMessage.GroupDataResponse.State;
import io.quorate.message.types.ServerMessage.Ping;
import io.quorate.message.types.ServerMessage.PingResponse;
import io.quorate.message.types.ServerMessage.StatusRequest;
import io.quorate.message.types.ServerMessage.StatusResponse;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.StateDigest;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The translation for members of preview 10, against bytes that preview 10 has written. */
class Preview10Test {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final LogId LOG = LogId.FIRST;
  private static final StateDigest DIGEST = new StateDigest(9, -4);
  private static final List<Bytes> COMMANDS = List.of(Bytes.utf8("x"));
  private static final AdminRequest.Operation TRANSFER = new AdminRequest.TransferLeadership(null);

  /** The format, the log, the two servers and the term. */
  private static final String OF_GROUP =
      "01" + "00".repeat(32) + "000161000162" + "0000000000000002";

  private static final String OF_SERVER =
      "017fffffffffffffff" + "00".repeat(24) + "000161000162" + "00".repeat(8);

  private final Map<String, String> frozen = new TreeMap<>();

  Preview10Test() throws IOException {
    for (String fact :
        Files.readAllLines(new Frozen("raft-core", "extensions.txt").files().getFirst())) {
      frozen.put(fact.substring(0, fact.indexOf(':')), fact.substring(fact.indexOf(':') + 2));
    }
  }

  @Test
  void extensionsAndSignalsKeepTheirBytesAndMeanings() {
    Map<String, Message> messages = new TreeMap<>(Map.ofEntries(
        entry("report of a state", new DigestReport(LOG, A, B, 2, Ruling.NONE, DIGEST, true)),
        entry(
            "verdict outvoted",
            new DigestVerdict(LOG, A, B, 2, new Ruling(DIGEST, Blame.OUTVOTED), 11, true, false)),
        entry(
            "verdict restarted",
            new DigestVerdict(LOG, A, B, 2, new Ruling(DIGEST, Blame.RESTARTED), 11, false, true)),
        entry("question for backlogs", new BacklogRequest(LOG, A, B, 2)),
        entry("backlogs", new BacklogResponse(LOG, A, B, 2, new Backlogs(7, 3))),
        entry("patience", new CommitDelay(LOG, A, B, 2, 50_000_000)),
        entry("question for a read index", new ReadIndex(LOG, A, B, 2, 9, 7)),
        entry("question for a status", new StatusRequest(A, B, 9, Bytes.utf8("content"))),
        entry("status", new StatusResponse(A, B, 9, Bytes.utf8("content"))),
        entry("call", new Call(LOG, A, B, 2)),
        entry("notice of an overload", new Overloaded(LOG, B, A, 2, "why"))));
    for (Wait.Signal signal : Wait.Signal.values()) {
      messages.put("wait " + signal, new Wait(LOG, A, B, 2, signal, 9, 7));
    }

    messages.forEach((name, message) -> assertTranslates(message, frozen.get(name)));
    Message replaced = new Replaced(LOG, A, B, 2);
    assertThat(decode(frozen.get("wait REPLACED"))).isEqualTo(replaced);
    assertTranslates(replaced, OF_GROUP + "15 00000017 00000014" + "00".repeat(20));
  }

  @Test
  void aWakeUpAndARemovalBecomeRefusedPreVotes() {
    assertThat(encode(new WakeUp(LOG, A, B, 2, 3))).isEqualTo(frozen.get("wake-up"));
    assertThat(encode(new Removed(LOG, B, A, 2, 3, 9)))
        .isEqualTo(frozen.get("notice of a removal"));
    assertTranslates(
        new PreVoteResponse(LOG, B, A, 2, false, 3, 9), frozen.get("notice of a removal"));
  }

  @Test
  void marksAreFoldedIntoNumbers() {
    long second = Propose.firstRequest(5) + 2;
    assertTranslates(
        new Propose(LOG, A, B, 2, second, false, EntryKind.SESSION_COMMAND, COMMANDS),
        OF_GROUP + "0f 0000000500000200 05 00000001 0000000178");
    assertTranslates(
        new Propose(LOG, A, B, 2, second, true, EntryKind.SESSION_COMMAND, COMMANDS),
        OF_GROUP + "0f 00000005000002ff 05 00000001 0000000178");
    Message refusal = new ProposeResponse(LOG, A, B, 2, second, Result.REFUSED);
    assertTranslates(refusal, OF_GROUP + "10 0000000500000200 0007 52454655534544");
    assertThat(decode(OF_GROUP + "10 00000005000002ff 0007 52454655534544")).isEqualTo(refusal);
    assertTranslates(
        new ServerHeartbeat(A, B, 0, List.of(), 0, 0, 7, 0, true),
        OF_SERVER + "14" + "00".repeat(28) + "8000000000000007" + "00".repeat(8));
  }

  @Test
  void aCallerThatInsistsGetsTheAnswerWithItsOwnNumber() {
    AdminRequest sent = new AdminRequest(LOG, A, B, 2, 5, true, TRANSFER);
    assertThat(encode(sent)).isEqualTo(hex(OF_GROUP + "12 fffffffffffffffb 02 0000"));
    AdminRequest arrived = (AdminRequest) decode(encode(sent));
    assertThat(arrived.insists()).isTrue();

    AdminResponse.Outcome outcome = new AdminResponse.UnderWay("");
    String answer = encode(new AdminResponse(LOG, A, B, 2, arrived.request(), outcome));

    assertThat(answer).isEqualTo(hex(OF_GROUP + "13 fffffffffffffffb 01 0000"));
    assertThat(decode(answer)).isEqualTo(new AdminResponse(LOG, A, B, 2, 5, outcome));
  }

  @Test
  void theStatesOfGroupsKeepTheirCodes() {
    GroupId id = new GroupId(3);
    assertTranslates(
        new GroupDataRequest(A, B, List.of(id)),
        OF_SERVER + "15 00000014 00000011 00000001 0000000000000003 01 00000000");
    List<State> byCode = List.of(State.MISSING, State.WAITING, State.FORMED);
    for (State state : byCode) {
      assertTranslates(
          new GroupDataResponse(A, B, List.of(new GroupDataResponse.Group(id, state))),
          OF_SERVER
              + "15 00000015 00000011 00000001 0000000000000003 0%d 00000000"
                  .formatted(byCode.indexOf(state)));
    }
  }

  @Test
  void pingsHaveAllFeaturesOfPreview10AndShowOlderReleases() {
    String ping = OF_SERVER + "15 00000001 00000014 0000000000000009 00000000000%s 00000000";
    assertThat(encode(new Ping(A, B, 9, Ping.PROTOCOL))).isEqualTo(hex(ping.formatted("b1c7f")));
    assertThat(decode(ping.formatted("b1c7f"))).isEqualTo(new Ping(A, B, 9, 6));
    assertThat(decode(ping.formatted("71c7f"))).isEqualTo(new Ping(A, B, 9, 5));
    assertThat(decode(ping.formatted("11c7f"))).isEqualTo(new Ping(A, B, 9, 4));
    assertTranslates(
        new PingResponse(A, B, 9, 5),
        OF_SERVER + "15 00000002 00000014 0000000000000009 0000000000031c7f 00000000");
  }

  @Test
  void aMemberGetsTheFormInWhichItSpeaks() {
    Preview10 translator = new Preview10();
    List<Message> call = List.of(new Call(LOG, A, B, 2));
    assertThat(translator.forTransport(call)).isEqualTo(call);

    translator.onArrival(new Old(new Call(LOG, B, A, 2)));
    assertThat(translator.forTransport(call)).containsExactly(new Old(call.getFirst()));
    assertThat(MessageCodec.encode(new Old(call.getFirst())))
        .isEqualTo(Preview10.encode(call.getFirst()));

    // An upgraded member may still take this server for an old one.
    translator.onArrival(new Old(new Ping(B, A, 0, Ping.PROTOCOL)));
    assertThat(translator.forTransport(call)).isEqualTo(call);
    assertThat(MessageCodec.encode(call.getFirst()))
        .isEqualTo(MessageEncoder.encode(call.getFirst()));
  }

  @Test
  void onlyASilentMemberGetsPingsInBothForms() {
    Preview10 translator = new Preview10();
    Message ping = new Ping(A, B, 0, Ping.PROTOCOL);
    assertThat(translator.forTransport(List.of(ping))).containsExactly(ping);
    assertThat(translator.forTransport(List.of(ping))).containsExactly(ping, new Old(ping));

    translator.onArrival(new Old(new PingResponse(B, A, 0, Ping.LAST_PROTOCOL)));
    assertThat(translator.forTransport(List.of(ping))).containsExactly(new Old(ping));
    assertThat(translator.forTransport(List.of(ping))).containsExactly(new Old(ping), ping);

    translator.onArrival(new PingResponse(B, A, 0, Ping.PROTOCOL));
    assertThat(translator.forTransport(List.of(ping))).containsExactly(ping);
  }

  @Test
  void unknownKindsAndImpossibleQuestionsAreRefused() {
    for (String content :
        List.of("15 0000004d 00000000", "16", "15 00000018 00000014" + "00".repeat(20))) {
      assertThatIllegalArgumentException().isThrownBy(() -> decode(OF_GROUP + content));
    }
  }

  private static void assertTranslates(Message message, String bytes) {
    assertThat(encode(message)).as("%s", message).isEqualTo(hex(bytes));
    assertThat(decode(bytes)).isEqualTo(message);
  }

  private static String encode(Message message) {
    return HexFormat.of().formatHex(Preview10.encode(message).toByteArray());
  }

  private static Message decode(String bytes) {
    return ((Old) MessageCodec.decode(Bytes.wrap(HexFormat.of().parseHex(hex(bytes))))).message();
  }

  private static String hex(String spaced) {
    return spaced.replace(" ", "");
  }
}
