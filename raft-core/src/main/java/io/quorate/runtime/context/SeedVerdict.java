// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.context;

import io.quorate.model.ClusterConfiguration;
import io.quorate.spi.Transport;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The verdict of {@link Transport#checkSeeds} on whether a node may serve. Replication, backups and
 * changes of the members go on anyway, because they are the way out. Safe for use by any thread.
 */
@NullMarked
public final class SeedVerdict {
  private final CoreHandle node;
  private final ClusterConfiguration seeds;
  private volatile boolean isAwaited = true;
  private volatile @Nullable String objection;
  private volatile boolean wakesLoop;

  public SeedVerdict(CoreHandle node, ClusterConfiguration seeds) {
    this.node = node;
    this.seeds = seeds;
  }

  /** Asks the transport, before the loop starts. */
  public void request(Transport transport) {
    transport.checkSeeds(node.id(), seeds, this::onVerdict);
    wakesLoop = true;
  }

  private void onVerdict(@Nullable String next) {
    boolean isNews = isAwaited || !Objects.equals(objection, next);
    objection = next; // First, so that nobody sees a moment in which the node may serve.
    isAwaited = false;
    if (isNews && wakesLoop) {
      node.post(new LoopTask.Wake());
    }
  }

  public boolean isAwaited() {
    return isAwaited;
  }

  /** Returns why the node must refuse requests, or null. */
  public @Nullable String objection() {
    return objection;
  }

  public boolean mayServe() {
    return !isAwaited && objection == null;
  }
}
