// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.ui;

import static io.quorate.cli.ui.PageJson.object;

import io.quorate.model.GroupId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The groups by their leaders. */
final class GroupGrid {
  /** Number of cells that a browser draws with ease. Groups with problems get them first. */
  private static final int MAX_CELLS = 5_000;

  private GroupGrid() {}

  /**
   * Returns a row for each server, after one for the groups without a leader if there are any. That
   * row has the empty text as its leader, which the page shows as "No leader".
   */
  static List<Object> of(ClusterSample sample) {
    Collection<GroupView> groups = sample.groups().values();
    Set<GroupId> shown = groups.size() <= MAX_CELLS
        ? sample.groups().keySet()
        : groups.stream()
            .sorted(Comparator.comparing(GroupView::level))
            .limit(MAX_CELLS)
            .map(GroupView::id)
            .collect(Collectors.toSet());
    Map<String, List<GroupView>> led = new TreeMap<>();
    sample.servers().forEach(server -> led.put(server.value(), new ArrayList<>()));
    groups.forEach(
        group -> led.computeIfAbsent(Objects.toString(group.leader(), ""), _ -> new ArrayList<>())
            .add(group));
    List<Object> rows = new ArrayList<>();
    led.forEach((leader, own) -> {
      var cells = own.stream()
          .filter(group -> shown.contains(group.id()))
          .map(group -> List.of(PageJson.idOf(group.id()), group.level().toString()))
          .toList();
      rows.add(object("leader", leader, "count", own.size(), "cells", cells));
    });
    return rows;
  }
}
