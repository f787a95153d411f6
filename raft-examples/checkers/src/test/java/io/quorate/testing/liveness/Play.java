// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.liveness;

import io.quorate.core.api.CoreStatus;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.testing.liveness.Verdict.Fault;
import io.quorate.testing.scenario.cluster.Cluster;
import io.quorate.testing.scenario.cluster.Node;
import io.quorate.testing.scenario.cluster.TrackedRead;
import io.quorate.testing.scenario.command.Commands;
import io.quorate.testing.scenario.command.ScenarioContext;
import io.quorate.testing.scenario.syntax.SyntaxException;
import io.quorate.testing.scenario.syntax.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Runs scenario commands one by one, records them, and checks each read. */
final class Play {
  /** A step that lets the {@link ServerHeartbeats} tell their cores what they have noticed. */
  static final String NOTICE = "notice";

  private static final long READ_MILLIS = 100;

  /** Ends a play in which a promise is broken. */
  static final class Broken extends RuntimeException {
    private static final long serialVersionUID = 1;

    final transient Verdict.Failed verdict;

    Broken(Verdict.Failed verdict) {
      super(null, null, false, false);
      this.verdict = verdict;
    }
  }

  private final ScenarioContext context = new ScenarioContext(false);
  private final List<String> lines = new ArrayList<>();
  private final ServerHeartbeats heartbeats = new ServerHeartbeats(this);
  private final List<Node> nodes;

  /** The open reads by their names, with the index that was committed when each one began. */
  private final Map<String, Long> reads = new LinkedHashMap<>();

  private EntryId committed = EntryId.NONE;
  private ClusterConfiguration committedConfiguration;

  Play(List<String> setup) {
    setup.forEach(this::execute);
    nodes = cluster().real();
    committedConfiguration = nodes.get(0).configuration();
  }

  Cluster cluster() {
    return context.cluster();
  }

  List<Node> nodes() {
    return nodes;
  }

  /** Returns the last entry that any server has known to be committed. */
  EntryId committed() {
    return committed;
  }

  ClusterConfiguration committedConfiguration() {
    return committedConfiguration;
  }

  /** Returns whether a command has run that matches this pattern. */
  boolean hasRun(Pattern command) {
    return lines.stream().anyMatch(command.asMatchPredicate());
  }

  static boolean isWitness(Node node) {
    return node.setup().config().witness;
  }

  static boolean leads(Node node) {
    return node.isUp() && node.status().role() == RaftRole.LEADER;
  }

  /** Runs a command or {@link #NOTICE}. Servers that have missed a newer leader get reads. */
  void step(String step) {
    if (step.equals(NOTICE)) {
      heartbeats.notice();
    } else if (step.startsWith("run ") && nodes.get(0).setup().config().lease) {
      for (long left = millisOf(step); left > 0; left -= READ_MILLIS) {
        run("run " + Math.min(left, READ_MILLIS) + "ms");
        readFromDeposed();
      }
    } else {
      run(step);
      readFromDeposed();
    }
  }

  private void readFromDeposed() {
    for (Node node : nodes) {
      if (node.setup().config().lease && leads(node) && node.term() < committed.term()) {
        run("read " + node + " late" + lines.size() + " lease");
      }
      if (node.isUp()
          && !isWitness(node)
          && node.leader() != null
          && node.term() < committed.term()) {
        readThroughLeader(node);
      }
    }
  }

  /** A follower's request can confirm its own read, so that the leader begins no round. */
  private void readThroughLeader(Node node) {
    NodeId leader = node.leader();
    run("read " + node + " old" + lines.size());
    if (!leads(node)) {
      run("deliver " + node + "->" + leader);
      run("deliver " + leader + "->" + node);
    }
  }

  void run(String line) {
    String[] words = line.split(" ", 4);
    if (words[0].equals("read")) {
      reads.put(words[2], committed.index());
    }
    execute(line);
    heartbeats.after(words);
    for (Node node : nodes) {
      CoreStatus status = node.status();
      if (status != null && status.commitIndex() > committed.index()) {
        committed = new EntryId(status.commitIndex(), node.log().termAt(status.commitIndex()));
        // A server that began empty does not know the first configuration, which has no entry.
        ClusterConfiguration known = node.log().configurationAt(committed.index());
        committedConfiguration = known.isEmpty() ? committedConfiguration : known;
      }
    }
    reads.entrySet().removeIf(read -> hasEnded(read.getKey(), read.getValue()));
  }

  private boolean hasEnded(String name, long mustSee) {
    TrackedRead read = cluster().reads().get(name);
    if (read.outcome() == TrackedRead.Outcome.READY && read.index() < mustSee) {
      throw broken(Fault.STALE_READ, "expect not read " + name + " ready index=.." + (mustSee - 1));
    }
    return read.outcome() != TrackedRead.Outcome.PENDING;
  }

  private void execute(String line) {
    try {
      Commands.parse(Words.of(1, line)).run(context);
      context.endCommand();
      lines.add(line);
    } catch (SyntaxException e) {
      throw new IllegalArgumentException(line, e);
    } catch (RuntimeException | AssertionError e) {
      throw broken(Fault.UNSAFE, line + " # " + String.valueOf(e).replace('\n', ' '));
    }
  }

  /** Returns the end of this play, with a scenario whose last command fails. */
  Broken broken(Fault fault, String last) {
    List<String> scenario = new ArrayList<>();
    for (String line : lines) {
      int end = scenario.size() - 1;
      if (line.startsWith("run ") && scenario.get(end).startsWith("run ")) {
        scenario.set(end, "run " + (millisOf(scenario.get(end)) + millisOf(line)) + "ms");
      } else {
        scenario.add(line);
      }
    }
    scenario.add(last);
    context.describe().forEach(state -> scenario.add("# " + state));
    return new Broken(new Verdict.Failed(fault, scenario));
  }

  private static long millisOf(String run) {
    return Long.parseLong(run, "run ".length(), run.length() - "ms".length(), 10);
  }
}
