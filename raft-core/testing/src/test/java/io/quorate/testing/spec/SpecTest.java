// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.Campaigns;
import io.quorate.testing.spec.Tlc.Verdict;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Checks the specification in {@code docs/spec} with TLC. The specification has its properties, and
 * loses one of them if a protection is removed.
 */
@Tag("slow")
@Tag("clockless")
class SpecTest {
  private static final boolean LARGE = System.getProperty("spec.size", "small").equals("large");

  /** The sample checks only the smallest bounds, with and without one protection. */
  private static final boolean IS_COMPLETE = LARGE || Campaigns.areThorough();

  /**
   * Bounds of a search.
   *
   * @param configuration name of the file with the small bounds
   * @param larger values of constants that {@code -Dspec.size=large} changes
   */
  private record Bounds(String configuration, Map<String, String> larger) {
    Model model() {
      Model model = new Model(configuration, Map.of());
      if (LARGE) {
        for (Map.Entry<String, String> bound : larger.entrySet()) {
          model = model.with(bound.getKey(), bound.getValue());
        }
      }
      return model;
    }
  }

  private static final List<Bounds> BOUNDS = List.of(
      new Bounds("Replication", Map.of("MaxTerm", "3")),
      new Bounds(
          "PreVote",
          Map.of(
              "s2", "s2 s3 = s3",
              "Server", "{s1, s2, s3}",
              "FirstVoters", "{s1, s2, s3}",
              "MaxTerm", "1")),
      new Bounds("Disk", Map.of("MaxTerm", "2", "MaxLog", "2", "MaxWrites", "2")),
      new Bounds("Membership", Map.of("MaxLog", "3", "MaxChanges", "2")),
      new Bounds("Electable", Map.of("Server", "{s1, s2, s3}")),
      new Bounds("Restart", Map.of("MaxTerm", "3", "MaxLog", "3")),
      new Bounds("Reads", Map.of("MaxReads", "2")));

  /**
   * A protection that is removed from the specification.
   *
   * @param property property that is violated without the protection
   * @param model model in which TLC finds the violation
   */
  private record Removal(String protection, String property, Model model) {
    Verdict check() {
      return model
          .with("Without", "{\"" + protection + "\"}")
          .checking(property)
          .check();
    }
  }

  private static final Model REPLICATION = new Model("Replication", Map.of());
  private static final Model DISK = new Model("Disk", Map.of());
  private static final Model MEMBERSHIP = new Model("Membership", Map.of());

  private static final Model ELECTABLE = new Model("Electable", Map.of());
  private static final Model RESTART = new Model("Restart", Map.of());
  private static final Model READS = new Model("Reads", Map.of());

  /** Two servers campaign in turn. This leaves few enough states to find a late violation. */
  private static final Model FIXED_LEADERS = REPLICATION
      .with("MaxTerm", "4")
      .replacing("Leaders", "OneTwoOneTwo")
      .replacing("TermsHeardOf", "NoTerms")
      .replacing("StepDown", "Never")
      .replacing("Propose", "Never");

  private static final Model FOUR_SERVERS = FIXED_LEADERS
      .with("s3", "s3 s4 = s4")
      .with("Server", "{s1, s2, s3, s4}")
      .with("FirstVoters", "{s1, s2, s3, s4}")
      .with("MaxTerm", "3")
      .with("MaxChanges", "1")
      .with("Heard", "{2}")
      .replacing("Reconfigure", "RemoveOne");

  private static final List<Removal> REMOVALS = List.of(
      new Removal("a vote waits for the disk", "ElectionSafety", DISK),
      new Removal("an acknowledgement waits for the disk", "CommittedSurvives", DISK),
      new Removal("the own log counts when it is durable", "CommittedSurvives", DISK),
      new Removal("one vote a term", "ElectionSafety", REPLICATION),
      new Removal("a vote only for an up-to-date log", "LeaderCompleteness", REPLICATION),
      new Removal("only a conflict truncates", "CommittedSurvives", REPLICATION),
      new Removal("an acknowledgement covers its request", "AcksAreBacked", FIXED_LEADERS),
      new Removal(
          "commit reaches only what the request verified", "StateMachineSafety", FIXED_LEADERS),
      new Removal(
          "only entries of the own term commit by counting",
          "LeaderCompleteness",
          FIXED_LEADERS.with("Heard", "{3}")),
      new Removal(
          "a joint quorum has both majorities",
          "CommittedSurvives",
          MEMBERSHIP.with("FirstVoters", "{s1, s2, s3}")),
      new Removal("a commit in the own term before a change", "LeaderCompleteness", FOUR_SERVERS),
      new Removal("a removed voter campaigns until the commit", "Electable", ELECTABLE),
      new Removal("a removal proves the commit of the change before", "Electable", ELECTABLE),
      new Removal(
          "a learner gets entries after a commit in the term",
          "Electable",
          ELECTABLE
              .with("s3", "s3 s4 = s4")
              .with("Server", "{s1, s2, s3, s4}")
              .with("FirstVoters", "{s1, s2, s3}")
              .with("MaxLog", "2")
              .with("MaxCrashes", "0")
              .replacing("Reconfigure", "ChangeOne")),
      new Removal("a restarted voter waits", "ElectionSafety", RESTART),
      new Removal("only catching up confirms", "LeaderCompleteness", RESTART),
      new Removal("a restarted leader waits too", "LeaderCompleteness", RESTART),
      new Removal("a commit in the own term before a round", "ReadsAreFresh", READS),
      new Removal("a round counts only its own answers", "ReadsAreFresh", READS),
      new Removal("a commit in the own term before a question counts", "ReadsAreFresh", READS),
      new Removal("a question counts only in its term", "ReadsAreFresh", READS),
      new Removal(
          "the leader and the asker are a quorum",
          "ReadsAreFresh",
          READS.with("s3", "s3 s4 = s4").with("Server", "{s1, s2, s3, s4}")),
      new Removal(
          "an answer serves no later question",
          "ReadsAreFresh",
          READS
              .with("Server", "{s1, s2}")
              .with("FirstVoters", "{s1, s2}")
              .with("MaxTerm", "1")
              .with("MaxReads", "2")
              .replacing("Propose", "AppendCommand")
              .replacing("Matters", "Always")));

  @TestFactory
  Stream<DynamicTest> allPropertiesHold() {
    return BOUNDS.stream()
        .filter(bounds -> IS_COMPLETE || bounds.configuration.equals("Disk"))
        .map(bounds -> DynamicTest.dynamicTest(bounds.configuration, () -> {
          Verdict verdict = bounds.model().check();
          assertThat(verdict.isClean()).as(verdict.text()).isTrue();
        }));
  }

  @TestFactory
  Stream<DynamicTest> eachProtectionIsNeeded() {
    return REMOVALS.stream()
        .limit(IS_COMPLETE ? REMOVALS.size() : 1)
        .map(removal -> DynamicTest.dynamicTest("without: " + removal.protection, () -> {
          Verdict verdict = removal.check();
          assertThat(verdict.violated()).as(verdict.text()).isEqualTo(removal.property);
        }));
  }
}
