// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Server.Change;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.model.Announcement;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Member;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Members that tell the leader facts about themselves. */
class AnnouncedTest {
  private final Server server = new Server(
          Server.options(),
          RecoveredLog.bootstrap(
              ClusterConfiguration.ofVoters(Map.of(A, "old:1", B, "old:2", C, "old:3"))))
      .becomeLeader();

  private String addressOf(NodeId node) {
    return server.core.status().configuration().member(node).address();
  }

  private Map<String, String> attributesOf(NodeId node) {
    return server.core.status().configuration().member(node).attributes();
  }

  private void commit() {
    server.flush();
    server.completeWrites();
    server.receiveAccepted(B, server.core.status().last().index());
    server.flush();
  }

  private static Input announced(NodeId node, String address) {
    NavigableMap<String, String> attributes = new TreeMap<>(Map.of("http", "h:" + node));
    return new Input.Announced(node, new Announcement(address, attributes, 1));
  }

  @Test
  @DisplayName("M33: a leader writes one announcement after the other, also its own")
  void writes() {
    server.step(announced(B, "new:2"));
    assertThat(addressOf(B)).as("before the first commit of the term").isEqualTo("old:2");
    commit();

    server.step(announced(B, "new:2"));
    server.step(announced(A, ""));
    assertThat(addressOf(B)).isEqualTo("new:2");
    assertThat(attributesOf(A)).as("before the first entry is committed").isEmpty();
    commit();
    server.step(announced(A, ""));
    assertThat(addressOf(A)).as("a server that announces no address").isEqualTo("old:1");
    assertThat(attributesOf(A)).containsExactly(Map.entry("http", "h:a"));
    assertThat(server.core.status().configuration().voters()).containsExactly(A, B, C);
  }

  @Test
  @DisplayName("nothing is written if the configuration is right, or if the server is no member")
  void nothingNew() {
    commit();
    server.step(announced(B, "new:2"));
    commit();
    long last = server.core.status().last().index();

    server.step(announced(B, "new:2"));
    server.step(announced(NodeId.of("stranger"), "new:4"));
    server.step(new Input.Announced(C, new Announcement("old:3", new TreeMap<>(), 1)));
    assertThat(server.core.status().last().index()).isEqualTo(last);
  }

  @Test
  @DisplayName("a follower writes no announcement")
  void followers() {
    commit();
    server.step(new Input.StepDown());
    server.step(announced(B, "new:2"));
    assertThat(addressOf(B)).isEqualTo("old:2");
  }

  @Test
  @DisplayName("W4: no change leaves only a witness whose announcement is not in the log yet")
  void unwrittenWitness() {
    server.step(
        new Input.Announced(B, new Announcement("", new TreeMap<>(), Member.EVERY_VERSION)));
    commit();

    server.step(new Input.Change(new Change(MembershipChange.NONE.remove(A).remove(C))));
    assertThat(Server.only(Effect.ChangeEnded.class, server.flush()))
        .singleElement()
        .asString()
        .contains("only witnesses would vote");
  }
}
