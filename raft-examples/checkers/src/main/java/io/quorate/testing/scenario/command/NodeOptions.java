// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.command;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.testing.scenario.syntax.GivenOptions;
import io.quorate.testing.scenario.syntax.LineOption;
import io.quorate.testing.scenario.syntax.ValueKinds;
import java.util.List;

/** The options that describe a configuration of a cluster. */
final class NodeOptions {
  static final LineOption<List<NodeId>> VOTERS = LineOption.of("voters", ValueKinds.NAMES);
  static final LineOption<List<NodeId>> NEEDED_VOTERS =
      LineOption.required("voters", ValueKinds.NAMES);
  static final LineOption<List<NodeId>> OUTGOING = LineOption.of("outgoing", ValueKinds.NAMES);
  static final LineOption<List<NodeId>> LEARNERS = LineOption.of("learners", ValueKinds.NAMES);
  static final LineOption<List<NodeId>> NEXT_LEARNERS =
      LineOption.of("next-learners", ValueKinds.NAMES);

  private NodeOptions() {}

  /** Returns the configuration that the options describe. Omitted options mean empty lists. */
  static ClusterConfiguration configuration(GivenOptions options) {
    return new ClusterConfiguration(
        options.get(VOTERS, List.of()),
        options.get(OUTGOING, List.of()),
        options.get(LEARNERS, List.of()),
        options.get(NEXT_LEARNERS, List.of()));
  }
}
