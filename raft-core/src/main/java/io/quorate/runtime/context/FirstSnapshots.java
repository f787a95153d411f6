// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.context;

import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Input;
import io.quorate.model.NodeId;
import io.quorate.text.SafeLogger;
import java.util.function.Predicate;

/** The way out for members that wait for a first snapshot which they cannot get. */
public final class FirstSnapshots {
  private static final SafeLogger LOG = SafeLogger.limited(FirstSnapshots.class);

  private FirstSnapshots() {}

  /** Lets those of these followers whose logs are empty begin with the first entry, and warns. */
  public static void waive(CoreHandle group, Predicate<NodeId> followers, String reason) {
    CoreStatus status = group.status();
    for (var follower : status.progress()) {
      if (status.base().index() == 0
          && follower.nextIndex() == 1
          && followers.test(follower.id())) {
        LOG.warn(
            "{} joins {} without a snapshot, because {}. It lacks all data that the database had"
                + " before the first command; see docs/use/databases.md",
            follower.id(),
            group.id(),
            reason);
        group.tell(new Input.SnapshotWaived(follower.id()));
      }
    }
  }
}
