// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The stored format as a text, and its comparison with that of the last release. */
class FormatChangeTest {
  /** Teams have committed such texts, so this one must stay readable. */
  private static final String RELEASED = """
      # The stored format of a typed service, as of its last release.
      service
        version: 1
        state: First
        commands: Command
        queries: Question

      object First
        jobs: Map<String, Job>

      object Job
        tries: int
        phase: Phase
        parts: List<Job>

      enum Phase
        NEW
        DONE

      sealed Command
        Submit: Submit

      object Submit
        name: String
        tries: int
        (result): Receipt

      object Receipt
        id: long

      sealed Question
        Find: Find

      object Find
        name: String
        (result): Optional<Job>
      """;

  @TempDir
  Path directory;

  static final class First {
    static final TypedService<First> SERVICE = TypedService.of(
            First::new, Command.class, Question.class)
        .withIdempotencyKeys(Duration.ofHours(1));

    Map<String, Job> jobs = new HashMap<>();

    enum Phase {
      NEW,
      DONE
    }

    record Job(int tries, Phase phase, List<Job> parts) {}

    record Receipt(long id) {}

    sealed interface Command<R> extends TypedCommand<First, R> {}

    sealed interface Question<R> extends TypedQuery<First, R> {}

    record Submit(String name, int tries) implements Command<Receipt> {
      @Override
      public Receipt apply(First state, CommandContext context) {
        return new Receipt(0);
      }
    }

    record Find(String name) implements Question<Optional<Job>> {
      @Override
      public Optional<Job> answer(First state) {
        return Optional.empty();
      }
    }
  }

  /** Has each safe change. */
  static final class Second {
    static final TypedService<Second> SERVICE = TypedService.of(
            Second::new, Order.class, Lookup.class)
        .withIdempotencyKeys(Duration.ofHours(1));

    @JsonProperty("jobs")
    TreeMap<String, Task> tasks = new TreeMap<>();

    @Since(2)
    List<String> paused = new ArrayList<>();

    transient List<Task> index = new ArrayList<>();

    enum Stage {
      @Since(2)
      PAUSED,
      @JsonProperty("NEW")
      WAITING,
      DONE
    }

    static final class Task {
      Stage phase;
      long tries;
      ArrayList<Task> parts;
    }

    record Ticket(long id, String note) {}

    sealed interface Order<R> extends TypedCommand<Second, R> {}

    sealed interface Lookup<R> extends TypedQuery<Second, R> {}

    @JsonTypeName("Submit")
    record Enqueue(String name, @Since(2) Optional<Duration> delay, long tries)
        implements Order<Ticket> {
      @Override
      public Ticket apply(Second state, CommandContext context) {
        return new Ticket(0, "");
      }
    }

    @Since(2)
    record Pause(String name) implements Order<Void> {
      @Override
      public Void apply(Second state, CommandContext context) {
        return null;
      }
    }

    record Find(String name) implements Lookup<Optional<Task>> {
      @Override
      public Optional<Task> answer(Second state) {
        return Optional.empty();
      }
    }
  }

  private Path fileWith(String text) throws IOException {
    return Files.writeString(directory.resolve("jobs.format"), text);
  }

  @Test
  void theFirstRunWritesTheFileAndFailsOnce() {
    Path file = directory.resolve("new/jobs.format");
    assertThatThrownBy(() -> TypedTests.checkFormat(First.SERVICE, file))
        .hasMessageContaining("Commit it");
    assertThat(file).hasContent(RELEASED);
    TypedTests.checkFormat(First.SERVICE, file);
  }

  @Test
  void safeChangesPassAndLeaveTheFile() throws IOException {
    Path file = fileWith(RELEASED);
    TypedTests.checkFormat(Second.SERVICE, file);
    assertThat(file).hasContent(RELEASED);
  }

  @Test
  void aRollbackOfTheCodeNamesAllChanges() throws IOException {
    Path file = fileWith(TypedTests.format(Second.SERVICE));
    assertThatThrownBy(() -> TypedTests.checkFormat(First.SERVICE, file))
        .hasMessageContainingAll(
            "withVersion(2)",
            "First.paused is gone",
            "Phase.PAUSED is gone",
            "Command.Pause is gone",
            "Submit.delay is gone",
            "Receipt.note is gone",
            "Job.tries has changed from long to int");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      phase: Phase    | stage: Phase                 | Job.phase is gone, but logs, snapshots or clients may have it. If you have renamed it, add @JsonProperty("phase")
      Submit: Submit  | Enqueue: Submit              | add @JsonTypeName("Submit")
      DONE            | DONE;  FAILED                | Phase.FAILED is new, and the last release cannot read it. Mark it with @Since(2).
      Submit: Submit  | Submit: Submit;  Stop: Find  | Command.Stop is new
      phase: Phase    | phase: Phase;  owner: String | Job.owner is new
      phase: Phase    | phase: Phase;  cost: int @OmitIfUnused | Job.cost is new
      phase: Phase    | phase: Phase @Since(2)       | Job.phase had no mark, and has @Since(2)
      phase: Phase    | phase: String                | Job.phase has changed from Phase to String
      List<Job>       | Set<Job>                     | Job.parts has changed from List<Job> to Set<Job>
      Map<String      | Map<Long                     | First.jobs has changed
      object Job      | sealed Job                   | from Optional<Job> to Optional<Job> of another kind
      (result): Receipt | (result): Long             | The result of Submit has changed from Receipt to Long
      name: String;  tries: int | tries: int;  name: String | Submit has its fields in another order
      """)
  void anUnsafeChangeIsNamed(String from, String to, String message) {
    String next = RELEASED.replace(from.replace(';', '\n'), to.replace(';', '\n'));
    assertThat(
            FormatComparison.between(RELEASED, next, /* hasKeys= */ true, /* hasClients= */ true))
        .anySatisfy(change -> assertThat(change).contains(message));
  }

  @Test
  void aMarkOfAReleasedVersionIsNoNewOne() {
    String second = RELEASED.replace("version: 1", "version: 2");
    assertThat(FormatComparison.between(
            second, second.replace("DONE", "DONE\n  LATE @Since(2)"), false, false))
        .singleElement()
        .asString()
        .contains("Mark it with @Since(3) instead of @Since(2)");
  }

  @Test
  void theFileMayHaveBeenSavedByAnyEditor() throws IOException {
    TypedTests.checkFormat(
        First.SERVICE,
        fileWith("\uFEFF" + RELEASED.replace("  ", "\t").replace("\n", " \r\n").strip()));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      service    | <<<<<<< HEAD | it has the line "<<<<<<< HEAD"
      version: 1 | release: 1   | it does not name the version
      version: 1 | version: one | "one"
      """)
  void aDamagedFileFails(String from, String to, String message) throws IOException {
    Path file = fileWith(RELEASED.replace(from, to));
    assertThatThrownBy(() -> TypedTests.checkFormat(First.SERVICE, file))
        .hasMessageContainingAll("cannot be read as a stored format", message);
  }

  @Test
  void aNewRecordMayHaveTheNameOfACollection() {
    String next = RELEASED.replace("Submit: Submit", "Submit: Submit\n  List: List @Since(2)");
    assertThat(FormatComparison.between(RELEASED, next + "\nobject List\n", true, true))
        .isEmpty();
  }

  @Test
  void onlyAFieldWithoutAMarkMayBeBoxed() {
    String marked = RELEASED.replace("  tries: int\n  phase", "  tries: int @Since(2)\n  phase");
    assertThat(FormatComparison.between(marked, marked.replace(": int", ": Integer"), true, true))
        .singleElement()
        .asString()
        .contains("Job.tries has changed from int to Integer");
  }

  @Test
  void queriesAreNoFormatWithoutRemoteClients() {
    String next = RELEASED.replace("Find", "Search");
    assertThat(FormatComparison.between(RELEASED, next, true, /* hasClients= */ false))
        .isEmpty();
    assertThat(FormatComparison.between(RELEASED, next, true, /* hasClients= */ true))
        .isNotEmpty();
  }
}
