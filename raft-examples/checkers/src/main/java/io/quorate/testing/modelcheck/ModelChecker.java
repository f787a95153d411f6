// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.modelcheck;

import io.quorate.testing.invariant.InvariantViolation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Searches all states that a cluster can reach. The search is breadth first, so a counterexample is
 * as short as possible.
 */
public final class ModelChecker {
  /** Receives the progress of a search. */
  public interface ProgressListener {
    /**
     * Called when all states at a depth have been expanded.
     *
     * @param states number of states found so far
     * @param waiting number of states that have not been expanded yet
     */
    void at(int depth, long states, long waiting);
  }

  /**
   * Result of a search.
   *
   * @param states number of different cluster states
   * @param transitions number of transitions between these states
   * @param depth number of steps from the initial state to the last states
   * @param serverStates number of different states of a single server
   * @param serverSteps number of different steps of single servers; only these were run on a core
   * @param finished whether all states within the bounds were searched
   * @param counterexample a run that violates a property, or null
   */
  public record Result(
      long states,
      long transitions,
      int depth,
      int serverStates,
      int serverSteps,
      boolean finished,
      @Nullable Counterexample counterexample) {}

  private final SearchBounds bounds;
  private final StateSpace space;
  private final StateTable table = new StateTable();
  private List<int[]> next = new ArrayList<>();
  private long transitions;

  /** Position of the current transition among those of its state. */
  private int position;

  public ModelChecker(SearchBounds bounds) {
    this.bounds = bounds;
    this.space = new StateSpace(bounds);
  }

  /**
   * Runs the search.
   *
   * @param limit number of states after which the search stops
   */
  public Result run(long limit, ProgressListener progress) {
    int[] first = space.first();
    table.add(first, -1, 0);
    next.add(first);
    int depth = 0;
    int number = 0;
    while (!next.isEmpty()) {
      List<int[]> layer = next;
      next = new ArrayList<>();
      for (int i = 0; i < layer.size(); i++) {
        int parent = number++;
        int[] state = layer.get(i);
        layer.set(i, first); // frees the memory of the state
        position = 0;
        try {
          space.expand(state, (done, to) -> found(parent, to));
        } catch (InvariantViolation e) {
          return result(depth + 1, false, counterexample(parent, e));
        }
        if (table.size() >= limit) {
          return result(depth + 1, false, null);
        }
      }
      progress.at(depth, table.size(), next.size());
      depth += next.isEmpty() ? 0 : 1;
    }
    return result(depth, true, null);
  }

  private void found(int parent, int[] state) {
    transitions++;
    if (table.add(state, parent, position)) {
      next.add(state);
    }
    position++;
  }

  private Result result(int depth, boolean finished, @Nullable Counterexample counterexample) {
    return new Result(
        table.size(),
        transitions,
        depth,
        space.servers().size(),
        space.servers().steps(),
        finished,
        counterexample);
  }

  private Counterexample counterexample(int last, InvariantViolation violation) {
    Transition violating = space.violating();
    if (violating == null) {
      throw violation;
    }
    Deque<Integer> positions = new ArrayDeque<>();
    for (int state = last; table.parent(state) >= 0; state = table.parent(state)) {
      positions.addFirst(table.position(state));
    }
    ScenarioWriter writer = new ScenarioWriter(bounds, space);
    int[] state = space.first();
    for (int chosen : positions) {
      Choice choice = new Choice(chosen);
      space.expand(state, choice);
      writer.step(state, choice.transition());
      state = choice.next();
    }
    writer.step(state, violating);
    space.staleRead().ifPresent(writer::forbid);
    return new Counterexample(
        violation.property(),
        String.valueOf(violation.getMessage()),
        positions.size() + 1,
        writer.lines());
  }

  /** Selects one of the transitions from a state by its position. */
  private static final class Choice implements StateSpace.Visitor {
    private final int wanted;
    private int seen;
    private @Nullable Transition transition;
    private int[] next = {};

    Choice(int wanted) {
      this.wanted = wanted;
    }

    @Override
    public void visit(Transition visited, int[] to) {
      if (seen++ == wanted) {
        transition = visited;
        next = to;
      }
    }

    Transition transition() {
      return java.util.Objects.requireNonNull(transition);
    }

    int[] next() {
      return next;
    }
  }
}
