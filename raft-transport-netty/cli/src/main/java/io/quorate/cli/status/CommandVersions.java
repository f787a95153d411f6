// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.status;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import java.util.Map;
import java.util.TreeMap;

/**
 * The versions of the application's commands.
 *
 * @param current version of the next command
 * @param supported latest version that each member supports, without witnesses
 */
public record CommandVersions(int current, Map<NodeId, Integer> supported) {
  public static CommandVersions of(ClusterConfiguration members) {
    Map<NodeId, Integer> supported = new TreeMap<>();
    for (NodeId id : members.members()) {
      Member member = members.member(id);
      if (!member.isWitness()) {
        // A member need not announce the first version, because every release supports it.
        supported.put(id, Math.max(1, member.version()));
      }
    }
    return new CommandVersions(members.version(), supported);
  }

  /** Returns whether the application has more than the first version. */
  boolean hasSeveral() {
    return current > 1 || supported.values().stream().anyMatch(version -> version > 1);
  }

  @Override
  public String toString() {
    int common = supported.values().stream().mapToInt(version -> version).min().orElse(current);
    return "The commands have version " + current + "."
        + (common > current ? " All members support version " + common + "." : "");
  }
}
