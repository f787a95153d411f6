// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import io.quorate.CommandFailedException;
import io.quorate.core.RaftCore;

/**
 * A new command's need for a later version than its server knew at the admission. The loop decides,
 * because a server that has no leader yet may not know the version of its cluster.
 *
 * @param refusal the failure for the case that the cluster lacks the version
 */
public record VersionNeed(int version, CommandFailedException refusal) {
  /** Returns whether the newest configuration has this version. */
  public boolean isMet(RaftCore core) {
    return version <= core.versionAt(core.lastIndex());
  }
}
