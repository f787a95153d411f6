// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.json.Club.Everything;
import io.quorate.json.Club.Step;
import io.quorate.json.Club.Steps;
import io.quorate.model.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** A replica that runs the commands that throw equals one that leaves them out. */
class UndoProperties {
  /** Returns a command, which throws once in so many times. */
  static Steps command(Random random, int oneIn) {
    boolean isFailing = random.nextInt(oneIn) == 0;
    List<Step> kinds = List.copyOf(EnumSet.range(Step.SCORE, isFailing ? Step.SPOIL : Step.ALARM));
    List<Step> steps = new ArrayList<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      steps.add(kinds.get(random.nextInt(kinds.size())));
    }
    if (isFailing) {
      steps.add(random.nextBoolean() ? Step.THROW : Step.THROW_CHECKED);
    } else if (random.nextInt(8) == 0) {
      steps.add(Step.REFUSE);
    }
    return new Steps("m" + random.nextInt(12), steps, List.of(random.nextLong(9)));
  }

  @Property(seed = "120", shrinking = ShrinkingMode.OFF)
  void liveReplayedAndRestoredStatesAreEqual(@ForAll long seed) throws IOException {
    Random random = new Random(seed);
    // Rare failures meet a journal that has been renewed.
    int oneIn = List.of(2, 20, 600).get(random.nextInt(3));
    var live = new BareReplica<>(Club.SERVICE);
    var replayed = new BareReplica<>(Club.SERVICE);
    var restored = new BareReplica<>(Club.SERVICE);
    for (int i = 0; i < 60 + 3 * oneIn; i++) {
      long millis = random.nextInt(5);
      List.of(live, replayed, restored).forEach(replica -> replica.after(millis));
      if (random.nextInt(10 + oneIn) == 0) {
        restored.restoreFrom(random.nextBoolean() ? live : replayed);
      }
      Steps command = command(random, oneIn);
      Optional<Bytes> reply = live.apply(command);
      assertThat(restored.apply(command)).isEqualTo(reply);
      if (reply.isPresent()) {
        assertThat(replayed.apply(command)).isEqualTo(reply);
      } else {
        assertThat(List.of(live.ask(new Everything()), restored.ask(new Everything())))
            .as("after %s", command)
            .containsOnly(replayed.ask(new Everything()));
      }
    }
    assertThat(List.of(live.machine.digest(), restored.machine.digest()))
        .containsOnly(replayed.machine.digest());
  }
}
