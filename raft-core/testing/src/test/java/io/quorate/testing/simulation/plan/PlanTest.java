// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.testing.Campaigns;
import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The text form of plans. */
@Tag("slow")
final class PlanTest {
  private static final String SETTINGS =
      PlanGenerator.generate(1, 3).toString().lines().findFirst().orElseThrow();

  private static Plan parse(String... lines) throws PlanException {
    return Plan.parse(List.of(lines));
  }

  @Test
  @DisplayName("parsing the text of a plan gives the same plan, for 200 seeds")
  void roundTrip() throws PlanException {
    for (long seed = 1; seed <= Campaigns.size(20, 200); seed++) {
      Plan plan = PlanGenerator.generateWithLoad(seed, (int) (seed % 8));
      assertThat(Plan.parse(plan.toString().lines().toList())).isEqualTo(plan);
    }
  }

  @Test
  @DisplayName("a text may have comments, empty lines and words in any order")
  void writtenByHand() throws PlanException {
    Plan plan = parse(
        "\uFEFF# I5 of seed 1",
        "",
        "  2.500ms   crash keep=0.5 server=n2  # why",
        SETTINGS,
        "0.001ms mend",
        "3.000ms  elected+0.250ms  snapshot server=it");
    assertThat(plan.toString())
        .isEqualTo(SETTINGS + "\n2.500ms crash server=n2 keep=0.5\n0.001ms mend\n"
            + "3.000ms elected+0.250ms snapshot server=it\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "rubbish                                          | does not begin with a time",
        "1.000ms                                          | does not begin with a time",
        "1250.5ms mend                                    | does not begin with a time",
        "-1.000ms mend                                    | does not begin with a time",
        "9999999999999.000ms mend                         | does not begin with a time",
        "1.000s mend                                      | does not begin with a time",
        "settings                                         | does not begin with a time",
        "1.000ms fly server=n1                            | no action 'fly'; the actions are bridge, ",
        "1.000ms sunrise+0.100ms mend                     | 'sunrise' is not a valid value",
        "1.000ms elected+soon mend                        | no action 'elected+soon'",
        "1.000ms Crash server=n1 keep=0                   | no action 'Crash'",
        "1.000ms crash server=n1                          | crash lacks keep",
        "1.000ms crash server=n1 keep=0 keep=1            | 'keep=1' is not a name=value",
        "1.000ms crash server=n1 keep                     | 'keep' is not a name=value",
        "1.000ms crash server=n1 keep=0 =1                | '=1' is not a name=value",
        "1.000ms crash server=n1 keep=0 why=so            | crash has no [why]",
        "1.000ms crash server=n1 keep=much                | 'much'",
        "1.000ms crash server=! keep=0                    | '!'",
        "1.000ms crash-at server=n1 operation=1 point=somewhere keep=0 | 'somewhere' is not a valid value",
        "1.000ms full-disk server=n1 full=maybe           | 'maybe' is not a valid value",
        "1.000ms partition side=n1,,n2                    | 'n1,,n2'",
        "1.000ms pause server=n1 micros=99999999999999999999 | '99999999999999999999'",
        "1.000ms pause server=n1 micros=1.5               | '1.5'",
        "1.000ms clock-rate server=n1 rate=-3             | rate is -3.0, must be",
        "1.000ms clock-rate server=n1 rate=NaN            | rate is NaN, must be",
        "1.000ms overload to=n1 commands=2000000000       | commands is 2000000000, must be",
        "1.000ms read to=leader freshness=stale query=1   | 'stale' is not a valid value",
      })
  @DisplayName("an invalid line is refused with its number")
  void refusedEvents(String line, String why) {
    assertThatThrownBy(() -> parse(SETTINGS, "# an event", line))
        .isInstanceOf(PlanException.class)
        .hasMessageStartingWith("line 3: ")
        .hasMessageContaining(why);
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "voters, voters=three, 'three'",
        "voters, v=3, settings lacks voters",
        "voters, voters=3 colour=blue, settings has no [colour]",
        "seed, seed=1 seed=2, 'seed=2' is not a name=value",
        "voters, voters=0, voters is 0",
        "voters, voters=1000000, voters is 1000000",
        "chaosMillis, chaosMillis=9000000000000000, chaosMillis is 9000000000000000",
        "electionMillis, electionMillis=0, electionTimeout",
        "heartbeatMillis, heartbeatMillis=0, heartbeatInterval",
        "drift, drift=-1, maxClockDrift",
        "features, features=magic, is not a valid value",
        "features, features=witness, a setting of its own",
      })
  @DisplayName("invalid settings are refused with the number of their line")
  void refusedSettings(String name, String instead, String why) {
    assertThatThrownBy(() -> parse("", SETTINGS.replaceFirst("\\b" + name + "=\\S+", instead)))
        .isInstanceOf(PlanException.class)
        .hasMessageStartingWith("line 2: ")
        .hasMessageContaining(why);
  }

  @Test
  @DisplayName("a saved plan without a list of features has none of the listed ones")
  void withoutFeatures() throws PlanException {
    Plan plan = parse(SETTINGS.replaceFirst(" features=\\S+", ""));

    assertThat(plan.settings().features()).isEmpty();
  }

  @Test
  @DisplayName(
      "each pair of features meets within the seeds of CI, but a single seed is no witness")
  void featuresMeet() {
    List<Settings> all = LongStream.rangeClosed(1, 1000)
        .mapToObj(seed ->
            new SettingsGenerator(new SplittableRandom(seed).split()).draw(seed, 0, _ -> true))
        .toList();

    for (RunFeature one : RunFeature.values()) {
      for (RunFeature other : RunFeature.values()) {
        assertThat(all.stream().anyMatch(settings -> settings.has(one) && settings.has(other)))
            .as("%s with %s", one, other)
            .isEqualTo(!EnumSet.of(one, other)
                .equals(EnumSet.of(RunFeature.SINGLE_SEED, RunFeature.WITNESS)));
      }
    }
  }

  @Test
  @DisplayName("a plan has exactly one line of settings")
  void settingsOnce() {
    assertThatThrownBy(() -> parse("1.000ms mend"))
        .isInstanceOf(PlanException.class)
        .hasMessage("there is no line of settings");
    assertThatThrownBy(() -> parse(SETTINGS, "1.000ms mend", SETTINGS))
        .isInstanceOf(PlanException.class)
        .hasMessage("line 3: there is a second line of settings");
  }
}
