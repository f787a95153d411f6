// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static io.quorate.compatibility.MixedCluster.NEW_CLIENT;
import static io.quorate.compatibility.MixedCluster.OLD_CLIENT;
import static io.quorate.compatibility.MixedCluster.PROCESSES;
import static io.quorate.compatibility.MixedCluster.SERVERS;
import static io.quorate.compatibility.office.OfficeServer.INVOICES;
import static io.quorate.compatibility.office.OfficeServer.STRUCTURES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The use of a database with idempotency keys, and of the structures. The old client holds a lock
 * through the whole upgrade and writes a map with its token, while the new client waits for the
 * lock.
 */
final class Office implements FurtherGroups {
  /** The answers for a known key without a result. A client gives the first one. */
  private static final List<String> LOST_RESULT = List.of(
      "failed io.quorate.OutcomeUnknownException: the cluster has handled the command, but no longer knows its result",
      "failed io.quorate.OutcomeUnknownException: the cluster has applied the first command with this key, but no longer knows its result");

  /** The version of the structures. */
  private static final String VERSION = "3";

  private final MixedCluster cluster;

  /** The commands in the database. Each is also its own key. */
  private final List<String> invoices = new ArrayList<>();

  private final Map<String, String> notes = new TreeMap<>();
  private String fence = "";

  /** Number of commands that a stopped server can get only by a snapshot. */
  private int compacted;

  Office(MixedCluster cluster) {
    this.cluster = cluster;
  }

  /** Returns the entries that the map must have. */
  String notes() {
    return notes.entrySet().toString();
  }

  @Override
  public void begin() throws Exception {
    cluster.await("the keys are switched on", () -> once("n1", "first", "first").equals("ok 0"));
    invoices.add("first");
    for (String server : SERVERS) {
      cluster.await(
          server + " has version " + VERSION + " of the structures",
          () -> cluster.ask(server, "version", STRUCTURES).equals(VERSION));
    }
    fence = cluster.ask(OLD_CLIENT, "lock", STRUCTURES);
    cluster.ask(NEW_CLIENT, "wait", STRUCTURES);
    cluster.await(
        "the new client waits", () -> cluster.ask("n1", "waiters", STRUCTURES).equals("1"));
    check();
  }

  @Override
  public void lead(String asking, String leader) throws Exception {
    for (int group : List.of(INVOICES, STRUCTURES)) {
      assertThat(cluster.ask(asking, "transfer", group, leader)).isEqualTo(leader);
    }
  }

  @Override
  public void leaveBehind(String server) throws Exception {
    addInvoice(OLD_CLIENT);
    addNote();
    compacted = invoices.size();
    for (String other : SERVERS) {
      if (!other.equals(server)) {
        checkReads(other);
        cluster.ask(other, "snapshot", STRUCTURES);
        long last = number(other, "last");
        cluster.await(other + " compacts its log", () -> {
          addInvoice(other);
          return number(other, "first") > last;
        });
      }
    }
  }

  @Override
  public void checkRestored(String server) throws Exception {
    assertThat(number(server, "restored"))
        .as("commands in the copy of the database that %s has received", server)
        .isGreaterThanOrEqualTo(compacted);
  }

  @Override
  public void check() throws Exception {
    addNote();
    for (String process : PROCESSES) {
      // Another process, often of the other release, has used these keys.
      checkKey(process, 0);
      checkKey(process, invoices.size() - 1);
      addInvoice(process);
    }
    for (String process : PROCESSES) {
      checkReads(process);
    }
    for (String server : SERVERS) {
      assertThat(cluster.ask(server, "version", STRUCTURES))
          .as("the version of the structures on %s", server)
          .isEqualTo(VERSION);
      for (int group : List.of(INVOICES, STRUCTURES)) {
        assertThat(cluster.ask(server, "findings", group)).doesNotContain("state-differs");
      }
    }
  }

  @Override
  public void end() throws Exception {
    cluster.ask(OLD_CLIENT, "unlock", STRUCTURES);
    assertThat(Long.parseLong(cluster.ask(NEW_CLIENT, "granted", STRUCTURES)))
        .as("the token of the waiter")
        .isGreaterThan(Long.parseLong(fence));
    assertThat(cluster.ask(OLD_CLIENT, "holds", STRUCTURES, fence)).isEqualTo("false");
  }

  private void checkKey(String process, int position) throws Exception {
    String key = invoices.get(position);
    // A restart loses the results since the last snapshot, but never a key.
    assertThat(once(process, key, key))
        .as("the repetition of %s on %s", key, process)
        .isIn("ok " + position, LOST_RESULT.get(0), LOST_RESULT.get(1));
    assertThat(once(process, key, "another"))
        .as("another command with the key %s on %s", key, process)
        .contains("CommandFailedException");
  }

  private void checkReads(String process) throws Exception {
    assertThat(cluster.ask(process, "content", INVOICES))
        .as("the database, as %s reads it", process)
        .isEqualTo(String.join(" ", invoices));
    assertThat(cluster.ask(process, "holds", STRUCTURES, fence))
        .as("the old client holds the lock, as %s reads it", process)
        .isEqualTo("true");
    assertThat(cluster.ask(process, "waiters", STRUCTURES))
        .as("the waiters, as %s reads them", process)
        .isEqualTo("1");
    assertThat(cluster.ask(process, "notes", STRUCTURES))
        .as("the map, as %s reads it", process)
        .isEqualTo(notes());
  }

  private void addInvoice(String process) throws Exception {
    String key = process + "#" + invoices.size();
    assertThat(once(process, key, key)).as("a new key").isEqualTo("ok " + invoices.size());
    invoices.add(key);
  }

  private void addNote() throws Exception {
    String key = "note" + notes.size();
    notes.put(key, "after" + invoices.size());
    cluster.ask(OLD_CLIENT, "put", STRUCTURES, key + " " + notes.get(key));
  }

  private String once(String process, String key, String command) throws Exception {
    return cluster.attempt(process, "once", INVOICES, key + " " + command);
  }

  private long number(String server, String operation) throws Exception {
    return Long.parseLong(cluster.ask(server, operation, INVOICES));
  }
}
