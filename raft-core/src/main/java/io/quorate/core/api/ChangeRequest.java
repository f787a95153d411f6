// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import java.util.Collections;
import java.util.NavigableMap;

/** A request for a membership change. The core names this object when it reports the outcome. */
public interface ChangeRequest {
  /** Returns the change that the caller asks for. */
  MembershipChange change();

  /**
   * Returns whether the leader asks the members before the voters change
   * ({@code MembershipChangeCheck}).
   */
  default boolean isChecked() {
    return false;
  }

  /**
   * Returns the disk ids of new voters that the caller knows. The leader then need not wait for the
   * first answers of these voters.
   */
  default NavigableMap<NodeId, Long> knownDisks() {
    return Collections.emptyNavigableMap();
  }
}
