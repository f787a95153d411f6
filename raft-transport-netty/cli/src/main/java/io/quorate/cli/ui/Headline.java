// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.ui;

import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** The sentence at the top of the page. The weakest group decides it. */
record Headline(Level level, String sentence) {
  static Headline of(String name, Collection<GroupView> groups, List<Notice> notices) {
    if (notices.stream().anyMatch(notice -> notice.kind().equals("two-clusters"))) {
      return new Headline(Level.BAD, "Two different clusters answer to the name " + name + ".");
    }
    if (groups.isEmpty()) {
      return new Headline(Level.UNKNOWN, name + " may be down: no server reports a group.");
    }
    for (Level level : List.of(Level.BAD, Level.UNKNOWN)) {
      List<GroupView> hit =
          groups.stream().filter(group -> group.service().level() == level).toList();
      if (!hit.isEmpty()) {
        String verb = level == Level.BAD ? " is not serving" : " may be down";
        return new Headline(level, name + verb + where(hit, groups.size()) + why(hit) + ".");
      }
    }
    int spare = groups.stream().mapToInt(group -> group.service().spare()).min().orElseThrow();
    List<GroupView> weakest =
        groups.stream().filter(group -> group.service().spare() == spare).toList();
    long problems =
        notices.stream().filter(notice -> notice.level().isProblem()).count();
    String margin = spare == 0
        ? ", but cannot lose another server" + where(weakest, groups.size())
        : ", and can lose " + count(spare, "more server", "more servers");
    String trouble =
        problems == 0 || spare == 0 ? "" : " with " + count(problems, "problem", "problems");
    return new Headline(
        problems == 0 ? Level.GOOD : Level.WARN, name + " is serving" + trouble + margin + ".");
  }

  private static String where(List<GroupView> hit, int all) {
    if (hit.size() == all) {
      return "";
    }
    return hit.size() == 1
        ? " in group " + hit.get(0).id().value()
        : String.format(Locale.ROOT, " in %,d of %,d groups", hit.size(), all);
  }

  private static String why(List<GroupView> hit) {
    List<String> reasons =
        hit.stream().map(group -> group.service().reason()).distinct().toList();
    return reasons.size() == 1 ? ": " + reasons.get(0) : "";
  }

  static String count(long number, String one, String many) {
    return String.format(Locale.ROOT, "%,d %s", number, number == 1 ? one : many);
  }
}
