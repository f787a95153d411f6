// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.admin;

import io.quorate.core.RaftCore;
import io.quorate.model.ClusterConfiguration;
import io.quorate.runtime.context.NodeEvent;
import io.quorate.runtime.context.NodeObserver;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Tells the listeners each configuration once it is committed, in the order of the log.
 *
 * <p>Committed configurations are read from the core after each batch. Reporting them from the
 * applied entries was rejected, because a witness applies none.
 */
public final class CommittedConfigurations {
  private final RaftCore core;
  private final NodeObserver listeners;

  /** Index of the newest configuration that the listeners need not learn any more. */
  private long told;

  /** Creates an object that begins with the configuration that is committed at the start. */
  public CommittedConfigurations(RaftCore core, NodeObserver listeners) {
    this.core = core;
    this.listeners = listeners;
    this.told = core.committedConfigurationIndex(Long.MAX_VALUE) - 1;
  }

  /** Reports what the last batch has committed. Runs on the loop. */
  public void afterFlush() {
    long newest = core.committedConfigurationIndex(Long.MAX_VALUE);
    if (newest == told) {
      return;
    }
    NavigableSet<Long> indexes = new TreeSet<>();
    long earlier = newest;
    while (earlier > told && indexes.add(earlier)) {
      earlier = core.committedConfigurationIndex(earlier - 1);
    }
    told = newest;
    for (long index : indexes) {
      ClusterConfiguration configuration = core.configurationAt(index);
      if (!configuration.isEmpty()) {
        listeners.on(new NodeEvent.ConfigurationCommitted(configuration, index));
      }
    }
  }
}
