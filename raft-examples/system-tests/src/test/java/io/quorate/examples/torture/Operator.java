// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * An operator who works during the faults. The operator changes members, transfers the leadership,
 * replaces lost disks, and restarts all servers with other settings.
 */
final class Operator implements Runnable {
  private static final long LONGEST_PAUSE_MILLIS = 8_000;
  private static final long CHANGE_SECONDS = 20;
  private static final int ATTEMPTS = 10;

  private final Cluster cluster;
  private final CountDownLatch end;
  private final Report report;
  private final Random plan;
  /** Members that have lost their disks and must be added again. */
  private final List<Server> lostDisks = new ArrayList<>();

  Operator(Cluster cluster, CountDownLatch end, Report report, long seed) {
    this.cluster = cluster;
    this.end = end;
    this.report = report;
    this.plan = new Random(seed);
  }

  @Override
  public void run() {
    try {
      while (!end.await(plan.nextLong(LONGEST_PAUSE_MILLIS), TimeUnit.MILLISECONDS)) {
        int task = plan.nextInt(10);
        Random details = new Random(plan.nextLong());
        work(task, details);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (IOException | RuntimeException e) {
      report.problem("the operator failed: " + e);
    }
  }

  private void work(int task, Random details) throws IOException, InterruptedException {
    replaceLostDisks(); // With a second lost disk, the cluster could lose data.
    if (!alignStructures()) {
      return;
    }
    switch (task) {
      case 0, 1, 2 -> transfer(Group.draw(details));
      case 3, 4, 5 -> changeMembers(details);
      case 6 -> loseDisk(details);
      case 7 -> snapshots();
      default -> restartAll(Settings.draw(details));
    }
  }

  private void transfer(Group group) {
    cluster.leader(group).ifPresent(leader -> {
      report.fault("leadership transfer", group + " from " + leader.server());
      String answer = ask(cluster.server(leader.server()), "transfer " + group);
      report.note("transfer: " + answer);
    });
  }

  private void snapshots() {
    report.fault("snapshots on demand", cluster.members());
    cluster.members().forEach(server -> server.tell("snapshot"));
  }

  /** Adds a server, removes one, or replaces one in a single change. */
  private void changeMembers(Random details) throws IOException, InterruptedException {
    List<Server> members = cluster.members();
    List<Server> others = new ArrayList<>(cluster.servers());
    others.removeAll(members);
    Server member = members.get(details.nextInt(members.size()));
    boolean remove = others.isEmpty() || (members.size() > 3 && details.nextBoolean());
    if (remove) {
      remove(member);
      return;
    }
    Server added = others.get(details.nextInt(others.size()));
    if (details.nextInt(3) > 0) {
      report.fault("server added", added);
      change("+" + added);
    } else {
      report.fault("server replaced", member + " by " + added);
      if (change("+" + added + " -" + member)) {
        member.replaceDisk();
      }
    }
  }

  private void remove(Server member) throws IOException, InterruptedException {
    report.fault("server removed", member);
    if (change("-" + member)) {
      member.replaceDisk();
    }
  }

  private void loseDisk(Random details) throws IOException, InterruptedException {
    List<Server> members = cluster.members();
    if (lostDisks.isEmpty()) {
      Server member = members.get(details.nextInt(members.size()));
      report.fault("disk lost", member);
      lostDisks.add(member);
      member.replaceDisk();
    }
    replaceLostDisks();
  }

  /** Removes the members that have lost their disks, and adds them again. */
  void replaceLostDisks() throws InterruptedException {
    for (Server member : List.copyOf(lostDisks)) {
      if (change("-" + member)) {
        lostDisks.remove(member);
        change("+" + member);
      }
    }
  }

  private void restartAll(Settings settings) throws IOException, InterruptedException {
    report.fault("rolling restart, new settings", settings);
    for (Server server : cluster.servers()) {
      server.restart(settings);
      awaitCaughtUp(server);
    }
  }

  /** Waits up to ten seconds until a member has applied almost all committed entries. */
  private void awaitCaughtUp(Server server) throws InterruptedException {
    for (int attempt = 0; attempt < 5 * ATTEMPTS; attempt++) {
      List<ServerStatus> statuses = cluster.statuses(Group.STORE);
      Optional<ServerStatus> leader =
          statuses.stream().filter(ServerStatus::isLeader).findAny();
      boolean isDone = leader.isPresent()
          && (!leader.get().members().contains(server.name())
              || statuses.stream()
                  .anyMatch(status -> status.server().equals(server.name())
                      && status.applied() >= leader.get().committed() - 100));
      if (isDone || end.await(200, TimeUnit.MILLISECONDS)) {
        return;
      }
    }
  }

  /** Changes the members of both groups. Returns whether it succeeded. */
  private boolean change(String words) throws InterruptedException {
    return change(Group.STORE, words) && change(Group.STRUCTURES, words);
  }

  /**
   * Gives the structures the members of the store after a change that has failed in between.
   * Returns whether it succeeded.
   */
  private boolean alignStructures() throws InterruptedException {
    Optional<ServerStatus> store = cluster.awaitLeader(Group.STORE);
    Optional<ServerStatus> structures = cluster.awaitLeader(Group.STRUCTURES);
    if (store.isEmpty() || structures.isEmpty()) {
      return false;
    }
    List<String> words = new ArrayList<>();
    for (Server server : cluster.servers()) {
      boolean isWanted = store.get().members().contains(server.name());
      if (isWanted != structures.get().members().contains(server.name())) {
        words.add((isWanted ? "+" : "-") + server);
      }
    }
    return words.isEmpty() || change(Group.STRUCTURES, String.join(" ", words));
  }

  /** Asks the leader for a change, and tries again if it fails. Returns whether it succeeded. */
  private boolean change(Group group, String words) throws InterruptedException {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Optional<ServerStatus> leader = cluster.awaitLeader(group);
      if (leader.isPresent()) {
        String answer = ask(cluster.server(leader.get().server()), "change " + group + " " + words);
        report.note("change " + group + " " + words + ": " + answer);
        report.operation("change", Outcome.of(answer));
        if (Outcome.of(answer) == Outcome.OK) {
          cluster.leader(group); // This call updates the members of the cluster.
          return true;
        }
      }
    }
    return false;
  }

  private static String ask(Server server, String request) {
    return server
        .ask(request)
        .completeOnTimeout("unknown no answer", CHANGE_SECONDS, TimeUnit.SECONDS)
        .join();
  }
}
