// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.start;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftListener;
import io.quorate.StateMachine;
import io.quorate.model.GroupId;
import io.quorate.runtime.apply.Application;
import io.quorate.runtime.apply.ClientAccess;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/**
 * The settings and the state machine of a node that will be started.
 *
 * @param attributes facts about this server that the others will see
 * @param clients rights of remote clients, or null if they have none
 */
public record NodeSettings<C, R>(
    GroupId group,
    StateMachine<C, R> stateMachine,
    Codec<C> codec,
    RaftConfig config,
    StartMode startMode,
    List<RaftListener> listeners,
    NavigableMap<String, String> attributes,
    @Nullable ClientAccess<R> clients) {
  /** Creates the settings of a node without attributes, which remote clients cannot use. */
  public NodeSettings(
      GroupId group,
      StateMachine<C, R> stateMachine,
      Codec<C> codec,
      RaftConfig config,
      StartMode startMode,
      List<RaftListener> listeners) {
    this(
        group,
        stateMachine,
        codec,
        config,
        startMode,
        listeners,
        Collections.emptyNavigableMap(),
        null);
  }

  public Application<C, R> application() {
    return new Application<>(stateMachine, codec, clients);
  }

  /** Returns whether the node is a witness, which has no state machine. */
  public boolean isWitness() {
    return application().isWitness();
  }
}
