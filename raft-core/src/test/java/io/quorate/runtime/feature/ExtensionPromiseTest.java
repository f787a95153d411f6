// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.GroupIdentity;
import io.quorate.client.IdempotencyKeyField;
import io.quorate.client.IdentityFields;
import io.quorate.client.Preview10Texts;
import io.quorate.client.RelayedStatus;
import io.quorate.client.RequestFlag;
import io.quorate.client.WatchTimeoutField;
import io.quorate.core.api.WireSentinels;
import io.quorate.fixtures.Frozen;
import io.quorate.message.ExtensionMessage;
import io.quorate.message.Message;
import io.quorate.message.MessageCodec;
import io.quorate.message.Propose;
import io.quorate.message.extension.BacklogMessage;
import io.quorate.message.extension.PatienceMessage;
import io.quorate.message.extension.ReadQuestion;
import io.quorate.message.extension.StateCheck;
import io.quorate.message.extension.StateCheck.Blame;
import io.quorate.message.extension.StateCheck.Ruling;
import io.quorate.message.extension.WaitMessage;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.StateDigest;
import io.quorate.wire.Fields;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The promise of what travels inside the messages and requests, on which servers and clients of
 * other releases rely. You may add samples, but never change one.
 */
class ExtensionPromiseTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final LogId LOG = LogId.FIRST;

  private final List<String> facts = new ArrayList<>();

  @Test
  @DisplayName("extension messages, features, signals and fields of requests keep their bytes")
  void keepsTheBytes() throws IOException {
    noteFeatures();
    noteExtensions();
    noteSignals();
    noteFields();
    noteIdentities();
    facts.add("no room for a key: " + Preview10Texts.keysFullFor(1_234));

    new Frozen("raft-core", "extensions.txt").assertKept(facts);
  }

  private void noteFeatures() {
    note("question for features", ping(1, 0));
    Map.ofEntries(
            Map.entry("EXTENSION_MESSAGES", 0),
            Map.entry("EXTENSION_STORAGE", 1),
            Map.entry("STATE_VERDICTS", 2),
            Map.entry("LIGHT_SNAPSHOTS", 3),
            Map.entry("KEYS", 4),
            Map.entry("BACKLOGS", 5),
            Map.entry("PATIENCE", 6),
            Map.entry("STATUS_RELAY", 10),
            Map.entry("WAITS", 11),
            Map.entry("READ_QUESTIONS", 12),
            Map.entry("SPREAD_BY_PRIORITY", 16))
        .forEach((name, bit) -> {
          assertThat(Ping.OWN & (1L << bit)).as(name).isNotZero();
          note("feature " + name, ping(2, 1L << bit));
        });
  }

  private static Message ping(int kind, long features) {
    ExtensionMessage message = new Ping(9, features).toMessage(A, B, kind);
    assertThat(Ping.of(message)).isEqualTo(new Ping(9, features));
    return message;
  }

  private void noteExtensions() {
    StateDigest digest = new StateDigest(9, -4);
    Map.of(
            "report of a state", new StateCheck.Report(Ruling.NONE, digest, true),
            "verdict outvoted",
                new StateCheck.Verdict(new Ruling(digest, Blame.OUTVOTED), 11, true, false),
            "verdict restarted",
                new StateCheck.Verdict(new Ruling(digest, Blame.RESTARTED), 11, false, true))
        .forEach((name, check) -> note(name, check, check.toMessage(LOG, A, B, 2), StateCheck::of));
    Map.of(
            "question for backlogs", new BacklogMessage.Question(),
            "backlogs", new BacklogMessage.Answer(7, 3))
        .forEach((name, backlog) ->
            note(name, backlog, backlog.toMessage(LOG, A, B, 2), BacklogMessage::of));
    PatienceMessage commitDelay = new PatienceMessage(50_000_000);
    note("patience", commitDelay, commitDelay.toMessage(LOG, A, B, 2), PatienceMessage::of);
    ReadQuestion read = new ReadQuestion(9, 7);
    note("question for a read index", read, read.toMessage(LOG, A, B, 2), ReadQuestion::of);
    for (WaitMessage.Signal type : WaitMessage.Signal.values()) {
      WaitMessage wait = new WaitMessage(type, 9, 7);
      note("wait " + type, wait, wait.toMessage(LOG, A, B, 2), WaitMessage::of);
    }
    RelayedStatus relayed = new RelayedStatus(9, Bytes.utf8("content"));
    Map.of("question for a status", RelayedStatus.QUESTION, "status", RelayedStatus.ANSWER)
        .forEach(
            (name, kind) -> note(name, relayed, relayed.toMessage(A, B, kind), RelayedStatus::of));
  }

  private void noteSignals() {
    Message call = WireSentinels.call(LOG, A, B, 2);
    note("call", call);
    note("wake-up", WireSentinels.wakeUp(LOG, A, B, 2, 3));
    note("notice of a removal", WireSentinels.removalNotice(call, 2, 3, 9));
    Propose refused =
        new Propose(LOG, A, B, 2, 5, EntryKind.OPEN_SESSION, List.of(Bytes.wrap(new byte[8])));
    note("notice of an overload", WireSentinels.overloadNotice(refused, "why"));
    facts.add("number of a caller that insists: " + WireSentinels.adminNumber(5, true));
  }

  private void noteFields() {
    Map.of(
            "unchecked change", RequestFlag.SKIP_CHECKS.addTo(Fields.NONE),
            "named backup", RequestFlag.NAMED_BACKUP_SERVER.addTo(Fields.NONE),
            "local backup", RequestFlag.UNCONFIRMED_BACKUP.addTo(Fields.NONE),
            "keyed proposal", IdempotencyKeyField.FIELDS,
            "watch time", WatchTimeoutField.fields(1_500))
        .forEach((name, fields) -> {
          var request = new ClientRequest(GroupId.FIRST, 2_000, new ClientRequest.Status(), fields);
          assertThat(ClientRequest.fromBytes(request.toBytes())).isEqualTo(request);
          note("request with the field " + name, request.toBytes());
        });
  }

  private void noteIdentities() {
    GroupIdentity identity = GroupIdentity.parse("12".repeat(16));
    var request = new ClientRequest(
        GroupId.FIRST, 2_000, new ClientRequest.Status(), IdentityFields.expecting(identity));
    note("request that expects an identity", request.toBytes());

    // Preview 9 adds two fields, which a client must skip.
    Bytes bytes = Bytes.wrap(
        HexFormat.of()
            .parseHex(
                "ff000000030000001e0000001012121212121212121212121212121212000000200000002800"
                    + "00001012121212121212121212121212121212000161000000020001610001620000000100016200000021000000030001610200000000000000000000000000000000"));
    assertThat(IdentityFields.namedIn(ClientResponse.fromBytes(bytes))).isEqualTo(identity);
    note("refusal with all fields about identities", bytes);
  }

  private void note(
      String name, Object content, ExtensionMessage message, Function<ExtensionMessage, ?> reader) {
    assertThat(reader.apply(message)).as(name).isEqualTo(content);
    note(name, message);
  }

  private void note(String name, Message message) {
    note(name, MessageCodec.encode(message));
  }

  private void note(String name, Bytes bytes) {
    facts.add(name + ": " + HexFormat.of().formatHex(bytes.toByteArray()));
  }
}
