// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.simulation;

import static io.quorate.structures.simulation.Specification.LEASE_MILLIS;
import static io.quorate.structures.state.Command.NO_FENCE;

import io.quorate.Codec;
import io.quorate.model.Bytes;
import io.quorate.structures.state.ClaimId;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Condition;
import io.quorate.structures.state.Formats;
import io.quorate.structures.state.LockName;
import io.quorate.structures.state.MapKey;
import io.quorate.structures.state.Question;
import io.quorate.testing.Workload;
import io.quorate.testing.history.SequentialModel;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/**
 * Clients of two locks, two counters and two entries of a map. A lock guards the counter of its
 * name, so the two are one key of the history. The owner of a claim is the number of its lock.
 *
 * @param fault changes the commands behind the back of the specification
 */
record StructuresWorkload(UnaryOperator<Command> fault)
    implements Workload<Command, Reply, ClockedMachine> {
  private static final int NAMES = 2;
  private static final int CLAIMS = 3;

  @Override
  public ClockedMachine stateMachine() {
    return new ClockedMachine(fault);
  }

  @Override
  public Codec<Command> codec() {
    return Formats.COMMANDS;
  }

  @Override
  public Command command(RandomGenerator random, long number) {
    long owner = random.nextInt(NAMES);
    String name = Long.toString(owner);
    ClaimId id = new ClaimId(owner, random.nextInt(CLAIMS));
    return switch (random.nextInt(12)) {
      case 0, 1, 2 -> new Command.Acquire(id, lock(owner), LEASE_MILLIS, random.nextInt(4) > 0, "");
      case 3 -> new Command.Release(id);
      case 4, 5 ->
        new Command.Renew(owner, LEASE_MILLIS, List.of(new Command.Renewal(id.number(), NO_FENCE)));
      case 6, 7 -> new Command.Add(name, random.nextInt(-1, 3), random.nextInt(2));
      case 8 ->
        new Command.Assign(
            name, random.nextBoolean() ? null : random.nextLong(3), random.nextInt(3), NO_FENCE);
      default -> write(random, entry(owner));
    };
  }

  @Override
  public Call call(Command command) {
    Object key;
    if (command instanceof Command.Acquire acquire) {
      key = acquire.lock();
    } else if (command instanceof Command.Release release) {
      key = lock(release.id().owner());
    } else if (command instanceof Command.Renew renew) {
      key = lock(renew.owner());
    } else if (command instanceof Command.Add add) {
      key = new LockName(false, add.counter());
    } else if (command instanceof Command.Assign assign) {
      key = new LockName(false, assign.counter());
    } else {
      key = ((Command.Write) command).key();
    }
    return new Call(key, command);
  }

  @Override
  public Query<ClockedMachine> query(RandomGenerator random) {
    long owner = random.nextInt(NAMES);
    List<Question> questions = questions(owner);
    Question question = questions.get(random.nextInt(questions.size()));
    Object key = question instanceof Question.Lookup ? entry(owner) : lock(owner);
    return new Query<>(new Call(key, question), machine -> machine.answer(question));
  }

  /** Returns all answers. It names the statuses, because the hash code of an enum varies. */
  @Override
  public Object digest(ClockedMachine machine) {
    return LongStream.range(0, NAMES)
        .boxed()
        .flatMap(owner -> questions(owner).stream())
        .map(question -> machine.answer(question).result())
        .map(result -> List.of(result.status().name(), result.number()))
        .toList();
  }

  @Override
  public Optional<SequentialModel<?>> model() {
    return Optional.of(new Specification());
  }

  private static List<Question> questions(long owner) {
    return List.of(
        new Question.Holder(lock(owner)),
        new Question.QueueLength(lock(owner)),
        new Question.CounterValue(Long.toString(owner)),
        new Question.Lookup(entry(owner)));
  }

  private static Command write(RandomGenerator random, MapKey key) {
    List<Condition> conditions = List.of(
        Condition.ALWAYS, Condition.ABSENT, Condition.PRESENT, Condition.hasValue(value(random)));
    return new Command.Write(
        key,
        conditions.get(random.nextInt(conditions.size())),
        random.nextInt(5) == 0 ? null : value(random),
        random.nextBoolean() ? LEASE_MILLIS : 0,
        /* returnsPrevious= */ true,
        NO_FENCE);
  }

  private static Bytes value(RandomGenerator random) {
    return Bytes.utf8("v" + random.nextInt(4));
  }

  private static LockName lock(long owner) {
    return new LockName(false, Long.toString(owner));
  }

  private static MapKey entry(long owner) {
    return new MapKey("map", Long.toString(owner));
  }
}
