// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.command;

import io.quorate.testing.scenario.cluster.NodeConfig;
import io.quorate.testing.scenario.cluster.NodeSetup;
import io.quorate.testing.scenario.syntax.GivenOptions;
import io.quorate.testing.scenario.syntax.LineOption;
import io.quorate.testing.scenario.syntax.Value;
import io.quorate.testing.scenario.syntax.ValueKinds;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Options that configure a node. The commands {@code cluster} and {@code restart} accept them. */
final class ConfigOptions {
  static final List<LineOption<Consumer<NodeConfig>>> ALL = List.of(
      option("prevote", ValueKinds.ON_OFF, (config, on) -> config.preVote = on),
      option("checkquorum", ValueKinds.ON_OFF, (config, on) -> config.checkQuorum = on),
      option("turns", ValueKinds.ON_OFF, (config, on) -> config.turns = on),
      option("quiescence", ValueKinds.ON_OFF, (config, on) -> config.quiescence = on),
      option("production", ValueKinds.ON_OFF, (config, on) -> config.production = on),
      option("stickiness", ValueKinds.ON_OFF, (config, on) -> config.stickiness = on),
      option("election", ValueKinds.DURATION, (config, nanos) -> config.election = nanos),
      option("timeout", ValueKinds.DURATION, (config, nanos) -> config.timeout = nanos),
      option("restart-wait", ValueKinds.DURATION, (config, nanos) -> config.restartWait = nanos),
      option("seed", ValueKinds.NUMBER, (config, seed) -> config.seed = seed),
      option("heartbeat", ValueKinds.DURATION, (config, nanos) -> config.heartbeat = nanos),
      option("lease", ValueKinds.ON_OFF, (config, on) -> config.lease = on),
      option("autoleave", ValueKinds.ON_OFF, (config, on) -> config.autoLeave = on),
      option("max-inflight", ValueKinds.COUNT, (config, n) -> config.maxInflight = n),
      option("max-batch", ValueKinds.COUNT, (config, n) -> config.maxBatch = n),
      option("priority", ValueKinds.NUMBER, (config, n) -> config.priority = Math.toIntExact(n)),
      option("copy-from", ValueKinds.NAME, (config, source) -> config.copyFrom = source),
      option("witness", ValueKinds.ON_OFF, (config, on) -> config.witness = on));

  private ConfigOptions() {}

  /**
   * Applies the options for all nodes, then the options for this node. Returns whether there were
   * any.
   */
  static boolean apply(GivenOptions options, NodeSetup setup, String name) {
    List<Consumer<NodeConfig>> forAll = new ArrayList<>();
    List<Consumer<NodeConfig>> forNode = new ArrayList<>();
    for (LineOption<Consumer<NodeConfig>> option : ALL) {
      options.forEach(option, (node, setting) -> {
        if (node == null) {
          forAll.add(setting);
        } else if (node.equals(name)) {
          forNode.add(setting);
        }
      });
    }
    forAll.forEach(setup::set);
    forNode.forEach(setup::set);
    return !forAll.isEmpty() || !forNode.isEmpty();
  }

  private static <T> LineOption<Consumer<NodeConfig>> option(
      String key, Value<T> value, BiConsumer<NodeConfig, T> setter) {
    Value<Consumer<NodeConfig>> setting =
        value.map(given -> config -> setter.accept(config, given));
    return LineOption.perNode(key, setting);
  }
}
