// SPDX-License-Identifier: Apache-2.0
package io.quorate.model.internal;

import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.text.FindingKind;
import org.jspecify.annotations.NullMarked;

/** The finding of a transport that two clusters of the same name claim one server. */
@NullMarked
public final class TwoClusters {
  private TwoClusters() {}

  /** Returns the finding about another server whose cluster has another number. */
  public static Finding finding(NodeId self, NodeId other, GroupId group) {
    String of = group.equals(GroupId.FIRST) ? "" : " of group " + group.value();
    return new Finding(
        FindingKind.TWO_CLUSTERS.id(),
        other,
        self + " and " + other + " belong to two different clusters" + of
            + " with the same name, and both may accept writes.",
        "Seeds without data have formed a second cluster, or servers of an earlier cluster still"
            + " run. Stop the servers of the unwanted cluster, save the writes that only it has,"
            + " start them with empty data directories, and add them with \"quorate member add\".");
  }
}
