// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.invariant;

import static java.util.Objects.requireNonNullElse;

import io.quorate.testing.history.History;
import io.quorate.testing.history.LinearizabilityChecker;
import io.quorate.testing.history.Operation;
import io.quorate.testing.history.Outcome;
import io.quorate.testing.history.SequentialModel;
import io.quorate.testing.history.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The answers that clients get are linearizable (dissertation §6.4).
 *
 * <p>The {@link LogOrder} proves this for a correct run. If it does not, the checker searches for
 * another order. A history for which the search gives up is a violation, too.
 *
 * <p>If servers disagree about a command, the cluster may undo it. The check then leaves out this
 * command, and those answers about its key that came from a state that contained it.
 */
public final class ClientHistory {
  /** Largest number of steps of the search for each key. */
  private static final long MAX_STEPS = 100_000;

  /** A command or a read of a client. */
  public static final class Request {
    private final History.Handle handle;
    private final Object key;

    /** Number of the command, or 0 for a read. */
    private final long command;

    private long readIndex;
    private int readFirings;
    private Set<Long> readNewCommands = Set.of();

    private Request(History.Handle handle, Object key, long command) {
      this.handle = handle;
      this.key = key;
      this.command = command;
    }

    /**
     * Records the state that answers this read.
     *
     * @param index index of the last command in the state
     * @param firings number of calls of {@code onTime} since that command
     * @param newCommands the commands in the state that some servers cannot apply
     */
    public void readAt(long index, int firings, Set<Long> newCommands) {
      readIndex = index;
      readFirings = firings;
      readNewCommands = Set.copyOf(newCommands);
    }
  }

  /**
   * Size of a linearizable history.
   *
   * @param operations number of operations, including the failed ones
   * @param leftOut number of answers that were not checked, because of an undone command
   */
  public record Checked(int operations, int leftOut) {}

  private final History.Recorder recorder = new History.Recorder();
  private final List<Request> requests = new ArrayList<>();
  private final ExactlyOnce commands;
  private final FailedCommands failures;

  /** Creates an empty history. The arguments know what has become of each command. */
  public ClientHistory(ExactlyOnce commands, FailedCommands failures) {
    this.commands = commands;
    this.failures = failures;
  }

  /** Records that a client proposes the command with this number, which is positive. */
  public Request command(long time, long number, Object key, Object input) {
    return add(new Request(recorder.invoke(time, number, key, input), key, number));
  }

  /** Records that a client begins a read. */
  public Request read(long time, long client, Object key, Object input) {
    return add(new Request(recorder.invoke(time, client, key, input), key, 0));
  }

  private Request add(Request request) {
    requests.add(request);
    return request;
  }

  /** Records the answer to a request. */
  public void ok(long time, Request request, @Nullable Object answer) {
    recorder.ok(time, request.handle, answer);
  }

  /** Records that a request has no effect, now or later. */
  public void fail(long time, Request request) {
    recorder.fail(time, request.handle);
  }

  /**
   * Checks the history.
   *
   * @throws InvariantViolation unless the history is proved to be linearizable
   */
  public Checked check(SequentialModel<?> model) {
    List<Operation> recorded = recorder.history().operations();
    Map<Long, Object> undoneKeys = undoneKeys();
    Map<Long, Long> places = commandsBefore(undoneKeys.keySet());
    List<Operation> operations = new ArrayList<>();
    LogOrder order = new LogOrder();
    int leftOut = 0;
    for (int i = 0; i < recorded.size(); i++) {
      Request request = requests.get(i);
      Operation operation = recorded.get(i);
      boolean isRead = request.command == 0;
      boolean isAnswered = operation.outcome() instanceof Outcome.Answered;
      boolean isUndone = undoneKeys.containsKey(request.command);
      boolean isExcused = isAnswered && (isUndone || sawUndone(request, undoneKeys));
      leftOut += isExcused ? 1 : 0;
      if (isRead && isAnswered && !isExcused) {
        operations.add(operation);
        order.read(
            places.getOrDefault(request.readIndex, request.readIndex),
            request.readFirings,
            operation);
      } else if (!isRead && !isUndone && !(operation.outcome() instanceof Outcome.Failed)) {
        Operation command = isExcused ? withoutAnswer(operation) : operation;
        operations.add(command);
        order.command(commands.indexOf(request.command), command);
      }
    }
    order.firstImpossible(model).ifPresent(stuck -> search(model, operations, stuck));
    return new Checked(recorded.size(), leftOut);
  }

  /** Returns the keys of the undone commands, by the numbers of the commands. */
  private Map<Long, Object> undoneKeys() {
    Set<Long> undone = failures.undone();
    Map<Long, Object> keys = new HashMap<>();
    for (Request request : requests) {
      if (undone.contains(request.command)) {
        keys.put(request.command, request.key);
      }
    }
    return keys;
  }

  /**
   * Maps the index of each undone command to that of the last earlier command that counts. A read
   * behind the undone command belongs there, among those of servers that never applied it.
   */
  private Map<Long, Long> commandsBefore(Set<Long> undone) {
    TreeSet<Long> counted = new TreeSet<>();
    for (Request request : requests) {
      if (!undone.contains(request.command)) {
        counted.add(commands.indexOf(request.command));
      }
    }
    Map<Long, Long> places = new HashMap<>();
    for (long command : undone) {
      long index = commands.indexOf(command);
      places.put(index, requireNonNullElse(counted.lower(index), 0L));
    }
    return places;
  }

  private boolean sawUndone(Request request, Map<Long, Object> undoneKeys) {
    Set<Long> seen =
        request.command == 0 ? request.readNewCommands : failures.seenBy(request.command);
    return seen.stream().anyMatch(command -> request.key.equals(undoneKeys.get(command)));
  }

  private static Operation withoutAnswer(Operation command) {
    return new Operation(
        command.process(),
        command.key(),
        command.input(),
        new Outcome.Done(),
        command.invoked(),
        command.returned());
  }

  private static void search(
      SequentialModel<?> model, List<Operation> operations, Operation stuck) {
    Verdict verdict =
        LinearizabilityChecker.of(model).withMaxSteps(MAX_STEPS).check(new History(operations));
    if (verdict instanceof Verdict.NotLinearizable violation) {
      throw new InvariantViolation(Property.READS, violation.toString());
    }
    if (verdict instanceof Verdict.Undecided undecided) {
      throw new InvariantViolation(
          Property.READS,
          "the checker found no possible order for key " + undecided.key() + " within " + MAX_STEPS
              + " steps, and in the order of the log this operation on key " + stuck.key()
              + " is impossible:\n  " + stuck);
    }
  }
}
