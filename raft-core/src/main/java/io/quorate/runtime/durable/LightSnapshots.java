// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import io.quorate.DurableStateMachine;
import io.quorate.core.api.CoreStatus;
import io.quorate.model.NodeId;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.context.StateRefCount;
import io.quorate.runtime.feature.MemberPings;
import io.quorate.runtime.worker.NodeFailure;

/**
 * Decides whether a snapshot that only compacts the log can be <i>light</i>: it has the sessions,
 * and the database of a {@link DurableStateMachine} keeps the state.
 *
 * <p>Design: {@code docs/design/storage.md}.
 */
public final class LightSnapshots {
  private final NodeContext node;
  private final DurableStateMachine<?, ?> stateMachine;
  private final MemberPings pings;
  private final StateRefCount refCount;

  public LightSnapshots(
      NodeContext node,
      DurableStateMachine<?, ?> stateMachine,
      MemberPings pings,
      StateRefCount refCount) {
    this.node = node;
    this.stateMachine = stateMachine;
    this.pings = pings;
    this.refCount = refCount;
  }

  /** Returns whether a member has answered, but does not answer now. */
  public boolean isAbsent(NodeId member) {
    return pings.isAbsent(member);
  }

  /** Returns whether each snapshot must contain the state. */
  public boolean needsCopies() {
    CoreStatus status = node.core().status();
    return status.configuration().members().stream()
            .anyMatch(member -> status.configuration().member(member).isWitness())
        || !node.config().snapshots().designated().isEmpty();
  }

  /**
   * Makes the state durable, on the thread that writes snapshots. Returns false if the state is
   * being replaced or closed. A failure stops the node, because a later sync could succeed although
   * data are lost.
   */
  public boolean sync() {
    if (!refCount.enter()) {
      return false;
    }
    try {
      stateMachine.sync();
      return true;
    } catch (Throwable e) {
      node.core().stop(new NodeFailure("the state machine failed to sync its state", e));
      return false;
    } finally {
      Thread.interrupted(); // The snapshot could not be written on an interrupted thread.
      refCount.leave();
    }
  }
}
