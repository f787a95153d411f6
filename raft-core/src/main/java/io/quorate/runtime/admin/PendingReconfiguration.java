// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.admin;

import io.quorate.NodeStoppedException;
import io.quorate.OutcomeUnknownException;
import io.quorate.RaftException;
import io.quorate.core.api.ChangeRequest;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.MembershipChange;
import io.quorate.runtime.request.PendingRequest;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A membership change whose caller waits for the outcome. It has no deadline: the leader gives up a
 * change that makes no progress, and reports the outcome when it loses its leadership.
 */
public final class PendingReconfiguration extends PendingRequest<ClusterConfiguration>
    implements ChangeRequest {
  private final MembershipChange change;
  private final @Nullable Consumer<String> progress;
  private final boolean isChecked;
  private volatile boolean begun;

  /** The result that the leader has told, while this server does not know of its commit. */
  volatile @Nullable ClusterConfiguration result;

  /**
   * Creates a request.
   *
   * @param progress receives a sentence about each step, or null
   */
  public PendingReconfiguration(
      MembershipChange change, @Nullable Consumer<String> progress, long madeAt) {
    this(change, progress, true, madeAt);
  }

  private PendingReconfiguration(
      MembershipChange change,
      @Nullable Consumer<String> progress,
      boolean isChecked,
      long madeAt) {
    super(madeAt, NO_DEADLINE);
    this.isChecked = isChecked;
    this.change = change;
    this.progress = progress;
  }

  /** Creates a request that the leader carries out without asking the members. */
  public static PendingReconfiguration unchecked(MembershipChange change, long madeAt) {
    return new PendingReconfiguration(change, null, false, madeAt);
  }

  @Override
  public boolean isChecked() {
    return isChecked;
  }

  @Override
  public MembershipChange change() {
    return change;
  }

  @Nullable
  Consumer<String> progress() {
    return progress;
  }

  /** Notes that the core has received the change, so that its outcome is no longer certain. */
  void begin() {
    begun = true;
  }

  @Override
  public void fail(Throwable failure) {
    ClusterConfiguration known = result;
    if (known == null) {
      super.fail(failure);
    } else {
      succeed(known);
    }
  }

  @Override
  protected RaftException timeout() {
    return new OutcomeUnknownException("the membership change did not end");
  }

  @Override
  public RaftException stopped(String reason) {
    return begun
        ? new OutcomeUnknownException("the node stopped meanwhile: " + reason)
        : new NodeStoppedException(reason);
  }
}
