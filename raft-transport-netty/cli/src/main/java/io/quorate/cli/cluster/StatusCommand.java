// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import io.quorate.cli.console.Output;
import io.quorate.cli.status.ChangeSummary;
import io.quorate.cli.status.ClusterStatus;
import io.quorate.cli.status.GroupsStatus;
import io.quorate.cli.status.MissingGroupReasons;
import io.quorate.cli.status.ReportHistory;
import io.quorate.cli.status.ServiceSummary;
import io.quorate.cli.status.StatusText;
import io.quorate.concurrent.Waits;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.text.Printable;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.overview.ListedIdentities;
import io.quorate.transport.netty.overview.Overview;
import io.quorate.transport.netty.overview.RelayRound;
import io.quorate.transport.netty.tool.ToolClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code status}. */
@Command(
    name = "status",
    description =
        "Shows all servers and what is wrong, in all groups unless --group names one. The exit code is 1 if something is wrong.")
public final class StatusCommand extends ClusterCommand {
  private static final long LOOK_MILLIS = 200;

  private final ReportHistory history = new ReportHistory();

  @Option(names = "--watch", description = "Show the status again every second, until Ctrl-C.")
  private boolean watch;

  @Option(
      names = "--allow-stopped",
      description = "Do not count it as a problem if no server runs a group that has data.")
  private boolean allowsStopped;

  @Override
  boolean takesAllGroups() {
    return true;
  }

  @Override
  public int run(RaftClient<Bytes, Bytes> client) throws InterruptedException {
    while (true) {
      boolean isHealthy = show(client);
      if (!watch) {
        return isHealthy ? 0 : 1;
      }
      TimeUnit.SECONDS.sleep(1);
    }
  }

  @Override
  boolean reportsDisagreement() {
    return true;
  }

  /** Prints the status once. Returns whether nothing is wrong. */
  private boolean show(RaftClient<Bytes, Bytes> client) throws InterruptedException {
    Overview overview;
    Map<NodeId, NodeId> relays;
    try {
      RelayRound.Result all = look(client);
      overview = all.overview();
      relays = all.relays();
    } catch (CompletionException | IllegalStateException e) {
      if (!watch) {
        throw e;
      }
      // All servers may just be restarting.
      print(Output.error(Output.reasonOf(e), 1), Output.reasonOf(e));
      return false;
    }
    if (isGroupNamed() || overview.known().equals(Set.of(GroupId.FIRST))) {
      ClusterStatus status = ClusterStatus.of(overview, group());
      Map<String, Object> map = new LinkedHashMap<>(status.toMap());
      // Scripts for a single group may name former members, so the exit code stays.
      List<String> gaps = isGroupNamed() ? List.of() : MissingGroupReasons.ofStrangers(overview);
      if (!gaps.isEmpty()) {
        map.put("gaps", gaps);
      }
      boolean agrees = print(
          withRelays(map, relays),
          status.text(),
          overview,
          ToolClient.of(client).identities());
      gaps.forEach(output::warn);
      return agrees && status.isHealthy();
    }
    GroupsStatus status = new GroupsStatus(overview, allowsStopped);
    return print(
            withRelays(status.toMap(), relays),
            status.text(),
            overview,
            ToolClient.of(client).identities())
        && status.isHealthy();
  }

  /** Asks the servers, and again until it is clear whether the waiting work gets done. */
  private RelayRound.Result look(RaftClient<Bytes, Bytes> client) throws InterruptedException {
    GroupId only = isGroupNamed() ? group() : null;
    while (true) {
      long begunAt = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
      RelayRound.Result all = Waits.join(ToolClient.of(client).relay(overview(client, only), only));
      history.add(all.overview(), begunAt, TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
      if (!history.needsAnotherLook()) {
        return all;
      }
      Thread.sleep(LOOK_MILLIS);
    }
  }

  /**
   * Prints a status with its summary and its identities. Returns whether the given addresses agree
   * on them.
   */
  private boolean print(
      Map<String, ?> status, StatusText text, Overview overview, ListedIdentities identities) {
    Map<String, @Nullable String> byGroup = new LinkedHashMap<>();
    overview
        .groups()
        .keySet()
        .forEach(group -> byGroup.put("" + group.value(), identities.of(group)));
    Map<String, Object> map = new LinkedHashMap<>(status);
    map.put("identities", byGroup);
    String disagreement = identities.disagreement(isGroupNamed() ? group() : null);
    ServiceSummary summary = history.summary(disagreement);
    String sentence = summary.sentence(
        isGroupNamed() && !summary.isSplit() ? "Group " + group().value() : cluster(), 0);
    map.put("serving", summary.isServing());
    map.put("spare", summary.spare());
    map.put("sentence", sentence);
    List<ChangeSummary> changes = ChangeSummary.of(overview);
    map.put(
        "pendingChanges",
        changes.stream().flatMap(change -> change.toMaps().stream()).toList());
    map.put("releases", overview.releases());
    List<String> lines = new ArrayList<>();
    GroupId first = overview.groups().firstKey();
    if (identities.of(first) != null) {
      lines.add("Identity of group " + first.value() + ": " + identities.of(first));
    }
    lines.add(aboutReleases(overview));
    lines.add(sentence);
    lines.addAll(summary.aboutUnfit());
    if (!overview.closed().isEmpty()) {
      map.put("closedAdministration", overview.closed());
      lines.add("Nobody can administer " + overview.closed() + " without TLS. Enable TLS or set"
          + " openAdministration before you need a backup or a repair.");
    }
    changes.forEach(change -> lines.add(change.progress() + " " + change.advice()));
    StatusText whole = text.withSummary(lines);
    if (disagreement != null) {
      map.put("healthy", false);
      map.put("disagreement", disagreement);
      whole = whole.withProblem("Check --server, because " + disagreement + ".");
    } else if (!summary.isServing() && whole.isClean()) {
      whole = whole.withProblem("No server has reported a cause yet.");
    }
    print(map, whole.toString());
    return disagreement == null;
  }

  private static String aboutReleases(Overview overview) {
    Map<String, String> servers = new TreeMap<>();
    for (NodeId server : overview.addresses().keySet()) {
      servers.merge(
          overview.releases().getOrDefault(server, "unknown"),
          server.toString(),
          (first, next) -> first + ", " + next);
    }
    return servers.entrySet().stream()
        .map(release -> Printable.of(release.getKey()) + " on " + release.getValue())
        .collect(Collectors.joining("; ", "Release: ", ""));
  }

  /** Warns of the members that have answered only through others, and adds them to the data. */
  private Map<String, ?> withRelays(Map<String, ?> data, Map<NodeId, NodeId> relays) {
    Map<String, Object> map = new LinkedHashMap<>(data);
    if (!relays.isEmpty()) {
      map.put("relayedServers", relays.keySet());
      output.warn("this machine does not reach " + relays.keySet()
          + ", whose status has come through " + new TreeSet<>(relays.values()));
    }
    return map;
  }

  private void print(Map<String, ?> data, String text) {
    if (watch) {
      output.clearScreen();
    }
    output.print(data, text);
  }
}
