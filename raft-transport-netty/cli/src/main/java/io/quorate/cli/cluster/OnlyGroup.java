// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import io.quorate.model.GroupId;
import io.quorate.transport.netty.overview.Overview;

/** The rules for a command without {@code --group} in a cluster whose only group is not group 0. */
public enum OnlyGroup {
  /** The operator must name the group, because the command cannot be undone. */
  NEVER,

  /** A silent server may run group 0, and a script would not notice the wrong group. */
  IF_ALL_ANSWER,

  /** The command is harmless in a wrong group, and is needed while a server is down. */
  IF_MOST_ANSWER;

  /** Returns whether the servers have shown well enough that they run one group, other than 0. */
  boolean isShownBy(Overview all) {
    boolean hasOne = all.groups().size() == 1
        && all.known().size() == 1
        && !all.groups().containsKey(GroupId.FIRST);
    return switch (this) {
      case NEVER -> false;
      case IF_ALL_ANSWER -> hasOne && all.silent().isEmpty() && all.unanswered().isEmpty();
      case IF_MOST_ANSWER ->
        hasOne
            && all.silent().size() < all.addresses().size()
            && all.unanswered().stream().allMatch(address -> address.member() != null);
    };
  }

  /** The end of a command's attempt with group 0, whose client cannot change its group. */
  static final class Found extends RuntimeException {
    private static final long serialVersionUID = 1;

    final long group;

    Found(GroupId group) {
      this.group = group.value();
    }
  }
}
