// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.liveness;

import io.quorate.testing.liveness.Verdict.Fault;
import io.quorate.testing.scenario.cluster.Node;
import io.quorate.testing.scenario.cluster.TrackedProposal;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Repairs the network, the disks and all servers but those that stay down. Unless the manual has an
 * {@link Excuse}, every running member must then apply a new command in time.
 */
final class Ending {
  /** The time for that, which is 20 election timeouts. */
  private static final long LIMIT_MILLIS = 20_000;

  /** The manual allows a minute more after a disk has been slow to write a vote. */
  private static final long SLOW_VOTES_MILLIS = 60_000;

  private static final long STEP_MILLIS = 250;

  private static final Pattern SLOW_DISK = Pattern.compile("disk .* hold");
  private static final Pattern WIPE = Pattern.compile("wipe .*");

  private final Play play;
  private final List<Node> running;
  private String command = "";
  private Node proposer;
  private boolean hasAskedAgain;

  Ending(Play play, List<String> down) {
    this.play = play;
    this.running =
        play.nodes().stream().filter(node -> !down.contains(node.toString())).toList();
  }

  Verdict judge() {
    boolean hadSlowDisk = play.hasRun(SLOW_DISK);
    repair();
    long limit = LIMIT_MILLIS + (hadSlowDisk ? SLOW_VOTES_MILLIS : 0) + restartWaitMillis();
    for (long millis = 0; ; millis += STEP_MILLIS) {
      // A leader may still carry out a change that was asked for earlier.
      Optional<Excuse> excuse = Excuse.of(play, running);
      if (excuse.isPresent()) {
        return new Verdict.Excused(excuse.get());
      } else if (isCommitted() && leftBehind().isEmpty()) {
        return new Verdict.Served(millis, hasAskedAgain);
      } else if (millis >= limit) {
        throw failure();
      }
      play.step(Play.NOTICE);
      Node leader = play.cluster().leader();
      if (leader != null && needsCommand(leader, millis)) {
        hasAskedAgain |= isCommitted();
        proposer = leader;
        command = "last" + millis;
        play.step("propose " + leader + " \"" + command + "\"");
      }
      if (leader == null && millis == 3_000 && play.hasRun(WIPE)) {
        // The manual says that an idle group may need a request to notice that its leader is wiped.
        running.stream()
            .filter(node -> node.leader() != null && node.setup().config().quiescence)
            .forEach(node -> {
              hasAskedAgain = true;
              play.step("read " + node + " wake-" + node);
            });
      }
      play.step("run " + STEP_MILLIS + "ms");
    }
  }

  /** Returns for how long a server that has just started may wait for one that stays down. */
  private long restartWaitMillis() {
    return running.size() == play.nodes().size()
        ? 0
        : running.stream().mapToLong(Node::restOfRestartWait).max().orElse(0) / 1_000_000;
  }

  private boolean needsCommand(Node leader, long millis) {
    if (!isCommitted()) {
      return leader != proposer || !isPending();
    }
    // The manual says that a member which does not know its quiescent leader waits for a command.
    return leader.setup().config().quiescence
        && millis % 3_000 == 0
        && leftBehind()
            .filter(node -> !node.configuration().isMember(leader.id()))
            .isPresent();
  }

  private void repair() {
    for (Node node : play.nodes()) {
      if (node.isUp() && !running.contains(node)) {
        play.run("crash " + node);
      }
    }
    List.of("heal", "release", "disk * auto", "disk * free", "apply * auto").forEach(play::run);
    running.stream().filter(node -> !node.isUp()).forEach(node -> play.run("restart " + node));
  }

  private boolean isCommitted() {
    return has(TrackedProposal.Outcome.COMMITTED);
  }

  private boolean isPending() {
    return has(TrackedProposal.Outcome.PENDING);
  }

  private boolean has(TrackedProposal.Outcome outcome) {
    TrackedProposal proposal = play.cluster().proposals().get(command);
    return proposal != null && proposal.outcome() == outcome;
  }

  private Optional<Node> leftBehind() {
    return running.stream()
        .filter(node -> play.committedConfiguration().isMember(node.id()))
        .filter(node -> !Play.isWitness(node) && !node.commands().contains(command))
        .findFirst();
  }

  private Play.Broken failure() {
    if (isCommitted()) {
      return play.broken(
          Fault.LEFT_BEHIND,
          "expect count " + leftBehind().orElseThrow() + " \"" + command + "\" 1");
    }
    return play.cluster().leader() == null
        ? play.broken(Fault.NO_LEADER, "expect leader *")
        : play.broken(Fault.NO_COMMIT, "expect proposal \"" + command + "\" committed");
  }
}
