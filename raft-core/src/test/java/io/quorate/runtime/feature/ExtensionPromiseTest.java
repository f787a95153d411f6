// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.GroupIdentity;
import io.quorate.client.IdempotencyKeyField;
import io.quorate.client.IdentityFields;
import io.quorate.client.Preview10Texts;
import io.quorate.client.RequestFlag;
import io.quorate.client.WatchTimeoutField;
import io.quorate.fixtures.Frozen;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.wire.Fields;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The promise of what travels inside requests, on which servers and clients of other releases rely.
 * You may add samples, but never change one.
 */
class ExtensionPromiseTest {

  private final List<String> facts = new ArrayList<>();

  @Test
  @DisplayName("the fields of requests keep their bytes")
  void keepsTheBytes() throws IOException {
    noteFields();
    noteIdentities();
    facts.add("no room for a key: " + Preview10Texts.keysFullFor(1_234));

    new Frozen("raft-core", "extensions.txt").assertKept(facts, ExtensionPromiseTest::isOfMessage);
  }

  /** {@code Preview10Test} checks these facts. */
  private static boolean isOfMessage(String fact) {
    return fact.contains(": 01") || fact.startsWith("number of a caller");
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

  private void note(String name, Bytes bytes) {
    facts.add(name + ": " + HexFormat.of().formatHex(bytes.toByteArray()));
  }
}
