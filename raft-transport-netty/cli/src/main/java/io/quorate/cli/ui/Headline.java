// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.ui;

import io.quorate.cli.status.Availability;
import io.quorate.cli.status.ServiceSummary;
import io.quorate.model.GroupId;
import io.quorate.text.FindingKind;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The sentence at the top of the page, with its colour. */
record Headline(Level level, String sentence, ServiceSummary summary) {
  static Headline of(String name, Collection<GroupView> groups, List<Notice> notices) {
    Map<GroupId, Availability> services = new TreeMap<>();
    groups.forEach(group -> services.put(group.id(), group.service()));
    ServiceSummary summary = new ServiceSummary(
        services, notices.stream().anyMatch(notice -> FindingKind.TWO_CLUSTERS.is(notice.kind())));
    long problems =
        notices.stream().filter(notice -> notice.level().isProblem()).count();
    Level level = summary.isServing() && problems > 0 ? Level.WARN : Level.of(summary.state());
    if (level == Level.UNKNOWN
        && notices.stream().anyMatch(notice -> notice.level() == Level.BAD)) {
      level = Level.BAD;
    }
    return new Headline(level, summary.sentence(name, problems), summary);
  }
}
