// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import io.quorate.model.NodeId;
import io.quorate.testing.simulation.disk.CrashPoint;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** Scripts that replace further groups by new ones, while the other events of the plan go on. */
final class GroupScripts {
  private final PlanDraft draft;
  private final List<Integer> present = new ArrayList<>();
  private int lastNumber;

  private GroupScripts(PlanDraft draft) {
    this.draft = draft;
    while (lastNumber < draft.settings().groups()) {
      present.add(++lastNumber);
    }
  }

  static void draw(PlanDraft draft) {
    if (draft.settings().groups() > 0) {
      GroupScripts scripts = new GroupScripts(draft);
      LongStream.generate(draft::anyTime)
          .limit(1 + draft.random().nextInt(3))
          .sorted()
          .forEach(scripts::replace);
    }
  }

  /** Deletes a group that is at work, and creates another one a moment later. */
  private void replace(long time) {
    int old = present.remove(/* index */ draft.random().nextInt(present.size()));
    draft.repeat(draft.times(0.7, 8), () -> propose(time - draft.shortDelay(), old));
    maybeCrash(time);
    draft.at(time, new Action.DeleteGroup(old));

    int group = ++lastNumber;
    present.add(group);
    maybeCrash(time + 1);
    draft.at(time + 1, new Action.CreateGroup());
    draft.repeat(draft.times(0.8, 12), () -> propose(time + draft.someDelay(), group));
  }

  private void propose(long time, int group) {
    NodeId to = draft.chance(0.5) ? Action.LEADER : draft.anyServer();
    draft.at(time, new Action.ProposeToGroup(group, to, draft.anySeed()));
  }

  /** Lets a server die in one of the next operations of its disk, in one of three cases. */
  private void maybeCrash(long time) {
    if (draft.chance(0.33)) {
      NodeId server = draft.anyServer();
      List<CrashPoint> points = List.of(CrashPoint.values());
      CrashPoint point = points.get(draft.random().nextInt(points.size()));
      draft.at(
          time, new Action.CrashAt(server, 1 + draft.random().nextInt(4), point, draft.keep()));
      draft.at(time + draft.someDelay(), new Action.Restart(server));
    }
  }
}
