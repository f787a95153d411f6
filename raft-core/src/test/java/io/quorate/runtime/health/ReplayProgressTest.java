// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Health;
import io.quorate.model.GroupId;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ReplayProgressTest {
  @Test
  @DisplayName("a server names all groups that wait, and the progress of the first long replay")
  void manyGroups() {
    SortedMap<GroupId, Health> groups = new TreeMap<>();
    for (int group = 1; group <= 3; group++) {
      String progress = group == 1 ? "" : NodeHealth.PROGRESS + group + "0 entries";
      groups.put(new GroupId(group), new Health(true, false, "a waits" + progress, List.of()));
    }
    assertThat(GroupFindings.waitsFor("a waits", groups))
        .isEqualTo("a waits (3 groups: 1, 2 and 3); it has applied 20 entries of group 2");
  }
}
