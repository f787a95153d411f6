// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.status.MissingGroupReasons;
import io.quorate.model.NodeId;
import io.quorate.spi.Unreachable;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.overview.Overview;
import io.quorate.transport.netty.overview.Overview.Unanswered;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The gaps of overviews in which only n1 has answered. */
class GapsTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N3 = NodeId.of("n3");
  private static final NodeAddress N7 = NodeAddress.of("n7:1");

  private final List<String> warnings = new ArrayList<>();

  private static Overview overview(Map<NodeId, Unreachable> silent, List<Unanswered> unanswered) {
    return new Overview(
        new TreeMap<>(),
        new TreeMap<>(Map.of(N1, NodeAddress.of("n1:1"))),
        new TreeMap<>(silent),
        new TreeMap<>(),
        unanswered,
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeSet<>());
  }

  private void assertFailsEveryCommand(Overview overview, NodeId old, String beginning) {
    assertThat(MissingGroupReasons.of(overview))
        .isEqualTo(MissingGroupReasons.without(old, overview, warnings::add))
        .isEqualTo(MissingGroupReasons.ofCutLists(overview))
        .singleElement()
        .asString()
        .startsWith(beginning);
  }

  @Test
  void aServerOfAnotherClusterNeedsNoStart() {
    String reason = "n7:1 belongs to another cluster of the same name";

    assertThat(MissingGroupReasons.of(overview(
            Map.of(),
            List.of(new Unanswered(
                N7, null, new Unreachable(Unreachable.Cause.WRONG_SERVER, reason))))))
        .singleElement()
        .asString()
        .contains(reason, "check --identity")
        .doesNotContain("Start it", "does not answer");
  }

  @Test
  void aListThatBreaksOffFailsEveryCommand() {
    assertFailsEveryCommand(
        overview(Map.of(N1, Unreachable.of("timeout")), List.of()),
        N1,
        "n1 has not told all its groups (timeout)");
  }

  @Test
  void anOldServerWithAKnownAddressExcusesNoOtherAddress() {
    Overview overview = overview(
        Map.of(N3, Unreachable.of("down")),
        List.of(new Unanswered(N7, null, Unreachable.of("down"))));

    assertThat(MissingGroupReasons.without(N3, overview, warnings::add))
        .singleElement()
        .asString()
        .startsWith("n7:1 (no known member) does not answer")
        .endsWith("If a forced configuration has left it out, do not start it with its old data.");
    assertThat(warnings).isEmpty();
  }

  @Test
  void theAddressOfTheOldServerIsExcusedWithAWarning() {
    Unanswered own = new Unanswered(NodeAddress.of("n3:1"), N3, Unreachable.of("down"));

    assertThat(MissingGroupReasons.without(
            N3, overview(Map.of(N3, Unreachable.of("down")), List.of(own)), warnings::add))
        .isEmpty();
    assertThat(warnings).singleElement().asString().startsWith("n3:1 does not answer");
  }
}
