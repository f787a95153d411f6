// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.CommandFailedException;
import io.quorate.StateMachine;
import io.quorate.model.NodeId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A command gives the result of plain Java objects, or fails with the field and the repair. */
@SuppressWarnings({
  "JavaUtilDate",
  "NonApiType",
  "UnnecessaryLambda",
  "ModifyCollectionInEnhancedForLoop"
})
class StrictCheckTest {
  private static final TypedService<Office> SERVICE =
      TypedService.of(Office::new, Command.class, Question.class).withSetup(Office::index);

  record Document(String status, List<String> comments) {}

  record Posting(long cents, Date time) {}

  static final class Account {
    final AtomicLong cents = new AtomicLong(100);
  }

  record Team(List<String> members) {
    Team {
      if (members.size() > 1) {
        throw new IllegalArgumentException("too large");
      }
    }
  }

  static final class Job implements Comparable<Job> {
    int priority;
    boolean isDone;

    static Job of(int priority) {
      Job job = new Job();
      job.priority = priority;
      return job;
    }

    @Override
    public int compareTo(Job other) {
      comparisons++;
      return Math.subtractExact(priority, other.priority);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Job job && job.priority == priority;
    }

    @Override
    public int hashCode() {
      return priority;
    }

    @Override
    public String toString() {
      return priority + (isDone ? "!" : "");
    }
  }

  /** A record, so that its constructor gets the members of a snapshot before their reader does. */
  record Desk(List<Document> documents) {}

  static final class Office {
    TreeMap<String, Document> all = new TreeMap<>();
    TreeMap<String, Document> pending = new TreeMap<>();
    LinkedHashSet<Document> archive = new LinkedHashSet<>();
    List<Posting> debits = new ArrayList<>();
    List<Posting> credits = new ArrayList<>();
    TreeMap<String, byte[]> files = new TreeMap<>();
    TreeMap<String, Account> accounts = new TreeMap<>();
    TreeMap<String, Team> teams = new TreeMap<>(Map.of("red", new Team(new ArrayList<>())));
    Map<String, Long> scores = new LinkedHashMap<>(Map.of("ann", 70L));
    List<Map.Entry<String, Long>> leaders = new ArrayList<>();
    Set<String> names = new LinkedHashSet<>();
    Map<String, Long> sessions = new ConcurrentHashMap<>(Map.of("ann", 1L, "bob", 2L));
    TreeSet<Job> sorted = new TreeSet<>(List.of(Job.of(1), Job.of(2)));
    PriorityQueue<Job> heap = new PriorityQueue<>(List.of(Job.of(3), Job.of(4)));
    LinkedHashSet<Job> hashed = new LinkedHashSet<>(List.of(Job.of(5)));
    ConcurrentSkipListSet<Job> untracked =
        new ConcurrentSkipListSet<>(List.of(Job.of(6), Job.of(7)));
    transient Map<Integer, Job> jobs = new HashMap<>();
    transient Map<String, List<String>> members = new HashMap<>();
    transient Map<String, Document> recent = new HashMap<>();

    void index() {
      Stream.of(sorted, heap, hashed, untracked)
          .forEach(each -> each.forEach(job -> jobs.put(job.priority, job)));
      teams.forEach((name, team) -> members.put(name, team.members()));
    }

    @Override
    public String toString() {
      return List.of(
              all,
              pending,
              archive,
              debits,
              credits,
              files.values().stream().map(file -> file[0]).toList(),
              teams,
              leaders,
              names,
              new TreeMap<>(sessions),
              sorted,
              heap,
              hashed,
              untracked)
          .toString();
    }
  }

  private static final Consumer<Office> CREATE =
      office -> office.all.put("d", new Document("new", new ArrayList<>(List.of("first"))));
  private static final Consumer<Office> SUBMIT =
      CREATE.andThen(office -> office.pending.put("d", office.all.get("d")));
  private static final Consumer<Office> COMMENT =
      office -> office.all.get("d").comments().add("more");
  private static final Consumer<Office> WITHDRAW = office -> office.pending.remove("d");
  private static final Consumer<Office> POST = office -> {
    office.debits.add(new Posting(5, new Date(0)));
    office.credits.add(office.debits.getLast());
  };
  private static final Consumer<Office> LINK_FILE = office -> {
    office.files.put("a", new byte[1]);
    office.files.put("b", office.files.get("a"));
  };

  /** Each program with the field at which its last command fails, or with null if it is correct. */
  enum Program {
    LIST_OF_A_RECORD_CHANGES(null, CREATE, COMMENT),
    RECORD_IN_TWO_PLACES(null, SUBMIT),
    CHANGE_BEFORE_IT_IS_SHARED(null, SUBMIT.andThen(COMMENT)),
    CHANGE_AFTER_IT_HAS_LEFT_ONE(null, SUBMIT, WITHDRAW, COMMENT),
    CHANGE_WHILE_IT_LEAVES_ONE(null, SUBMIT, WITHDRAW.andThen(COMMENT)),
    CHANGED_COPY_IN_ONE_PLACE(
        null,
        SUBMIT,
        office -> office.all.put("d", new Document("new", new ArrayList<>(List.of("other")))),
        COMMENT),
    POSTING_IN_TWO_ACCOUNTS(null, POST, POST),
    FILE_UNDER_TWO_NAMES(
        null,
        LINK_FILE,
        office -> office.files.remove("a"),
        office -> office.files.get("b")[0]++),
    ENTRIES_OF_A_TEMPORARY_MAP(
        null, office -> office.leaders = List.copyOf(new HashMap<>(office.scores).entrySet())),
    COPY_OF_AN_ENTRY(null, office -> office.leaders.add(Map.entry("ann", 70L))),
    ENTRY_FOR_A_MOMENT(null, office -> {
      office.leaders.addAll(office.scores.entrySet());
      office.leaders.clear();
    }),
    WRAPPED_COPY(
        null,
        office -> office.names =
            Collections.unmodifiableSet(new LinkedHashSet<>(office.scores.keySet()))),
    REMOVAL_BY_THE_COLLECTION(null, office -> office.sessions.values().removeIf(end -> end < 2)),
    OTHER_FIELD_THROUGH_AN_INDEX(
        null, office -> office.jobs.values().forEach(job -> job.isDone = true)),
    KEY_THAT_STAYS_IN_PLACE(
        null, office -> office.jobs.get(2).priority = office.jobs.get(4).priority = 9),
    KEY_THAT_IS_ADDED_AGAIN(null, office -> {
      Job job = office.jobs.get(5);
      office.hashed.remove(job);
      job.priority = 0;
      office.hashed.add(job);
    }),
    KEY_THAT_ONLY_AN_INDEX_HAS(
        null, office -> office.sorted.pollFirst(), office -> office.jobs.get(1).priority = 2),
    KEY_THAT_LEAVES_AFTER_ITS_CHANGE(null, office -> {
      var all = office.hashed.iterator();
      all.next().priority = 0;
      all.remove();
    }),
    KEYS_THAT_GET_A_NEW_SET(null, office -> {
      office.hashed.forEach(job -> job.priority = 0);
      office.hashed = new LinkedHashSet<>(office.hashed);
    }),
    KEY_FOR_A_MOMENT(null, office -> {
      Job job = Job.of(8);
      office.hashed.add(job);
      office.hashed.remove(job);
      job.priority = 9;
    }),
    MEMBER_THAT_FITS(null, office -> office.members.get("red").add("ann")),

    CHANGE_IN_ONE_OF_TWO_PLACES("Document.comments", SUBMIT, COMMENT),
    CHANGE_THROUGH_THE_PLACE_THAT_IT_LEAVES(
        "Document.comments",
        SUBMIT,
        office -> office.pending.remove("d").comments().add("more")),
    CHANGE_IN_ONE_OF_THREE_PLACES(
        "Document.comments",
        SUBMIT,
        office -> office.archive.add(office.pending.get("d")),
        WITHDRAW,
        COMMENT),
    READ_OF_THE_OTHER_COPY("Document.comments", SUBMIT, office -> {
      Document left = office.pending.remove("d");
      COMMENT.accept(office);
      office.names.add(left.comments().getLast());
    }),
    REFUSAL_BY_THE_OTHER_COPY("Document.comments", SUBMIT, COMMENT.andThen(office -> {
      if (office.pending.get("d").comments().size() == 1) {
        throw new RefusedException("no comment");
      }
    })),
    DATE_OF_A_POSTING(
        "Posting.time", POST, office -> office.debits.getFirst().time().setTime(1)),
    BYTE_OF_A_FILE("Office.files[*]", LINK_FILE, office -> office.files.get("b")[0]++),
    COUNTER_IN_TWO_PLACES("Office.accounts[*]", office -> {
      office.accounts.put("1", new Account());
      office.accounts.put("ann@example.com", office.accounts.get("1"));
    }),
    ENTRIES_OF_A_STORED_MAP(
        "Office.leaders[*]",
        office -> office.leaders = office.scores.entrySet().stream().toList()),
    END_OF_THE_ENTRIES(
        "Office.leaders[*]",
        office -> office.leaders.add(
            ((LinkedHashMap<String, Long>) office.scores).sequencedEntrySet().getLast())),
    ENTRY_OF_A_NEW_STORED_MAP("Office.leaders[*]", office -> {
      office.scores = new HashMap<>(office.scores);
      office.leaders.addAll(office.scores.entrySet());
    }),
    WRAPPED_KEYS(
        "Office.names",
        office -> office.names = Collections.unmodifiableSet(
            ((LinkedHashMap<String, Long>) office.scores).sequencedKeySet())),
    LOOP_WHOSE_EXCEPTION_IS_CAUGHT("Office.sessions", office -> {
      try {
        office.sessions.forEach((name, _) -> office.sessions.remove(name));
      } catch (RuntimeException e) {
        office.names.add(e.toString());
      }
    }),
    SORTED_KEY_THROUGH_AN_INDEX("Office.sorted", office -> office.jobs.get(1).priority = 9),
    HEAP_THROUGH_AN_INDEX("Office.heap", office -> office.jobs.get(3).priority = 9),
    ELEMENT_THAT_HAS_MOVED_IN_A_HEAP("Office.heap", office -> {
      Job first = office.heap.remove();
      first.priority = 5;
      office.heap.add(first);
      first.priority = 1;
    }),
    HASHED_KEY_THROUGH_AN_INDEX("Office.hashed", office -> office.jobs.get(5).priority = 9),
    HASHED_KEY("Office.hashed", office -> office.hashed.getFirst().priority = 9),
    NEW_HASHED_KEY("Office.hashed", office -> {
      Job job = Job.of(8);
      office.hashed.add(job);
      job.priority = 9;
    }),
    HASHED_KEY_THAT_IS_REMOVED_TOO_LATE("Office.hashed", office -> {
      office.jobs.get(5).priority = 9;
      office.hashed.remove(office.jobs.get(5));
    }),
    // Only the live server has built its hash index before the change.
    REFUSAL_BY_A_CHANGED_KEY(
        "Office.hashed",
        office -> IntStream.range(10, 30).forEach(i -> office.hashed.add(Job.of(i))),
        office -> {
          Job job = office.hashed.getLast();
          job.priority = 9;
          if (!office.hashed.contains(job)) {
            office.names.add("lost");
          }
          throw new RefusedException(office.names.toString());
        }),
    UNTRACKED_KEY("Office.untracked", office -> office.untracked.first().priority = 7),
    MEMBER_THAT_THE_RECORD_REJECTS(
        "Office.teams[*]", office -> office.members.get("red").addAll(List.of("ann", "bob")));

    private final String field;

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<Consumer<Office>> commands = new ArrayList<>();

    @SafeVarargs
    Program(String field, Consumer<Office>... commands) {
      this.field = field;
      for (Consumer<Office> each : commands) {
        this.commands.add(each);
      }
    }
  }

  /** The code of the next command. */
  private static Consumer<Office> step;

  private static int comparisons;

  sealed interface Command extends TypedCommand<Office, Void> {}

  sealed interface Question extends TypedQuery<Office, String> {}

  record Run() implements Command {
    @Override
    public Void apply(Office office, CommandContext context) {
      step.accept(office);
      return null;
    }
  }

  record Show() implements Question {
    @Override
    public String answer(Office office) {
      return office.toString();
    }
  }

  private final BareReplica<Office> replica = new BareReplica<>(SERVICE);

  private static void run(BareReplica<Office> replica, Consumer<Office> code) {
    step = code;
    replica.apply(new Run());
  }

  @ParameterizedTest
  @EnumSource
  void aProgramGivesTheResultOfPlainObjectsOrFails(Program program) throws IOException {
    var restored = new BareReplica<>(SERVICE);
    Office plain = new Office();
    plain.index();
    int accepted = program.commands.size() - (program.field == null ? 0 : 1);
    for (Consumer<Office> command : program.commands.subList(0, accepted)) {
      command.accept(plain);
      run(replica, command);
      if (program != Program.KEY_THAT_ONLY_AN_INDEX_HAS) { // A restore rebuilds the index.
        run(restored, command);
      }
      restored.restoreFrom(replica);
    }
    for (var each : List.of(replica, restored)) {
      if (program.field != null) {
        assertThatThrownBy(() -> run(each, program.commands.getLast()))
            .hasMessageStartingWith("a strict check fails for " + program.field)
            .isSameAs(each.strict.failure());
      }
      assertThat(each.ask(new Show())).isEqualTo('"' + plain.toString() + '"');
    }
    if (program.field != null) {
      replica.strict.setOn(false);
      run(replica, program.commands.getLast());
    }
  }

  @Test
  void aLoopThatChangesItsCollectionNamesTheFieldAndTheRepair() {
    Consumer<Office> loop = office -> office.sessions.keySet().forEach(office.sessions::remove);
    assertThatThrownBy(() -> run(replica, loop))
        .isInstanceOf(ConcurrentModificationException.class)
        .hasMessageContainingAll("Office.sessions", "removeIf");
    assertThat(replica.strict.failure()).isNull();

    replica.strict.setOn(false);
    assertThatThrownBy(() -> run(replica, loop)).hasMessage(null);
  }

  @Test
  void anExceptionThatOnlyACheckCausesIsOnlyAVote() {
    Consumer<Office> overflow = office -> office.jobs.get(1).priority = Integer.MIN_VALUE;
    assertThatThrownBy(() -> run(replica, overflow))
        .isInstanceOf(ArithmeticException.class)
        .isSameAs(replica.strict.failure());
    run(replica.withoutStrictChecks(), overflow);
  }

  @Test
  void theOrderOfAnUntrackedSetIsCheckedOnce() {
    run(
        replica,
        office -> IntStream.range(10, 310).mapToObj(Job::of).forEach(job -> {
          office.untracked.add(job);
          office.jobs.put(job.priority, job);
        }));
    comparisons = 0;
    run(replica, office -> office.untracked.forEach(job -> job.isDone = true));
    assertThat(comparisons).isLessThan(10_000);
  }

  @Test
  void aReplayWithoutTheChecksStillLearnsWhatIsShared() {
    replica.strict.setOn(false);
    run(replica, SUBMIT);
    replica.strict.setOn(true);
    assertThatThrownBy(() -> run(replica, COMMENT)).hasMessageContaining("Document.comments");
  }

  @Test
  void copiesThatHavePartedInAReplayAreTwoObjects() {
    run(replica, SUBMIT);
    replica.strict.setOn(false);
    run(replica, COMMENT);
    replica.strict.setOn(true);
    run(replica, COMMENT.andThen(office -> office.pending.get("d").comments().clear()));
    assertThat(replica.ask(new Show())).contains("[first, more, more]", "comments=[]");
  }

  @Test
  void anIndexMayNotUseTheCopyThatHasLeftTheState() {
    run(replica, SUBMIT);
    run(replica, office -> office.recent.put("d", office.pending.remove("d")));
    assertThatThrownBy(
            () -> run(replica, office -> office.recent.get("d").comments().clear()))
        .hasMessageContaining("Document.comments");

    run(replica, COMMENT);
    assertThatThrownBy(() ->
            run(replica, office -> office.names.addAll(office.recent.get("d").comments())))
        .hasMessageContaining("Let the index have keys");
  }

  @Test
  void aSnapshotHasWhatWasSharedAtItsIndex() throws IOException {
    run(replica, SUBMIT);
    StateMachine.Capture capture = replica.machine.snapshot();
    run(replica, WITHDRAW.andThen(COMMENT));

    replica.machine.restore(new ByteArrayInputStream(BareReplica.bytesOf(capture)));
    assertThatThrownBy(() -> run(replica, COMMENT)).hasMessageContaining("Document.comments");
  }

  sealed interface AtDesk extends TypedCommand<Desk, Boolean> {}

  sealed interface OfDesk extends TypedQuery<Desk, Integer> {}

  record Next() implements AtDesk, OfDesk {
    @Override
    public Boolean apply(Desk desk, CommandContext context) {
      return desk.documents().isEmpty()
          ? desk.documents().addAll(Collections.nCopies(2, new Document("", new ArrayList<>())))
          : desk.documents().getFirst().comments().add("more");
    }

    @Override
    public Integer answer(Desk desk) {
      return desk.documents().size();
    }
  }

  @Test
  void aStateThatIsARecordRemembersItToo() throws IOException {
    var desk = new BareReplica<>(
        TypedService.of(() -> new Desk(new ArrayList<>()), AtDesk.class, OfDesk.class));
    desk.apply(new Next());
    desk.restoreFrom(desk);
    assertThatThrownBy(() -> desk.apply(new Next())).hasMessageContaining("Document.comments");
  }

  @Test
  void aClusterFailsTheCommandAlsoAfterItsServersHaveRestored() {
    var service = TypedService.of(() -> new Desk(new ArrayList<>()), AtDesk.class, OfDesk.class);
    try (var cluster = TypedTests.start(3, 1, service)) {
      cluster.await(TypedTests.caller(cluster).call(new Next()));
      for (int round = 0; round < 2; round++) {
        assertThatThrownBy(() -> cluster.await(TypedTests.caller(cluster).call(new Next())))
            .isInstanceOf(CommandFailedException.class)
            .hasMessageContaining("Document.comments");
        for (NodeId server : cluster.servers()) {
          cluster.await(cluster.node(server).snapshot());
          cluster.crash(server);
          cluster.restart(server);
        }
      }
      assertThat(cluster.checkStateMachine()).isEmpty();
    }
  }
}
