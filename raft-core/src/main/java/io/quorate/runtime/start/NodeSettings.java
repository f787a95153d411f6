// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.start;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftListener;
import io.quorate.StateMachine;
import io.quorate.model.GroupId;
import io.quorate.runtime.apply.Application;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;

/**
 * The settings and the state machine of a node that will be started.
 *
 * @param attributes facts about this server that the others will see
 */
public record NodeSettings<C, R>(
    GroupId group,
    Application<C, R> application,
    RaftConfig config,
    StartMode startMode,
    List<RaftListener> listeners,
    NavigableMap<String, String> attributes) {
  /**
   * Creates the settings of a node without attributes and keys, which remote clients cannot use.
   */
  public NodeSettings(
      GroupId group,
      StateMachine<C, R> stateMachine,
      Codec<C> codec,
      RaftConfig config,
      StartMode startMode,
      List<RaftListener> listeners) {
    this(
        group,
        new Application<>(stateMachine, codec, null, null),
        config,
        startMode,
        listeners,
        Collections.emptyNavigableMap());
  }

  public StateMachine<C, R> stateMachine() {
    return application.stateMachine();
  }

  /** Returns whether the node is a witness, which has no state machine. */
  public boolean isWitness() {
    return application.isWitness();
  }
}
