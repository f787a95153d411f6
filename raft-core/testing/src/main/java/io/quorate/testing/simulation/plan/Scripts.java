// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import java.util.ArrayList;
import java.util.List;

/**
 * Draws scripts: short sequences of events that belong together. Most rules of Raft exist for two
 * or three events that happen within the time of a few messages. Independent random events almost
 * never do.
 */
final class Scripts {
  private final PlanDraft draft;

  Scripts(PlanDraft draft) {
    this.draft = draft;
  }

  /** Adds some scripts of several kinds. */
  void drawMany() {
    for (Runnable script : all()) {
      draft.repeat(draft.times(0.22, 3), script);
    }
  }

  /** Adds one or two kinds of scripts, each up to five times. */
  void drawFew() {
    List<Runnable> scripts = all();
    draft.repeat(
        1 + draft.random().nextInt(2),
        () -> draft.repeat(
            1 + draft.random().nextInt(5), scripts.get(draft.random().nextInt(scripts.size()))));
  }

  private List<Runnable> all() {
    List<Runnable> scripts = new ArrayList<>();
    scripts.addAll(new ElectionScripts(draft).all());
    scripts.addAll(new LogScripts(draft).all());
    scripts.addAll(new MembershipScripts(draft).all());
    scripts.addAll(new ReadScripts(draft).all());
    scripts.addAll(new RolloutScripts(draft).all());
    scripts.addAll(new MachineScripts(draft).all());
    return scripts;
  }
}
