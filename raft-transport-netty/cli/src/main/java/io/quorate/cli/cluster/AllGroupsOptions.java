// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import io.quorate.cli.console.GroupResults;
import io.quorate.concurrent.Waits;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.overview.Overview;
import io.quorate.transport.netty.tool.ToolClient;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The options of a command that can take all groups. Only {@code --all-groups} makes it do so. The
 * scope never depends on the answers of servers, because group 0 may just be stopped or starting.
 */
public final class AllGroupsOptions {
  private static final int MAX_PARALLEL = 256;

  /** A request to one group. */
  public interface Request {
    CompletableFuture<?> send(RaftClient<Bytes, Bytes> ofGroup);
  }

  @Option(names = "--all-groups", description = "Take all groups of a RaftServer.")
  private boolean isAsked;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  private int parallel;

  @Option(
      names = "--parallel",
      paramLabel = "N",
      description = "Number of groups at a time. Default: 8 for a backup, otherwise 64.")
  void setParallel(int value) {
    if (value < 1 || value > MAX_PARALLEL) {
      throw new ParameterException(
          command.commandLine(), "--parallel is " + value + ", must be from 1 to " + MAX_PARALLEL);
    }
    parallel = value;
  }

  /**
   * Returns what the servers say about all groups, or null if the command is for one group. If no
   * option chooses the groups, this may start the command again, like
   * {@link ClusterCommand#reports}, so call it before any change.
   */
  public @Nullable Overview among(RaftClient<Bytes, Bytes> client) {
    if (!isAsked()) {
      if (!cluster().isGroupNamed()) {
        Overview all = Waits.join(ToolClient.of(client).overview(null));
        cluster().turnToOnlyGroup(all);
        if (all.known().isEmpty()) {
          var _ = cluster().reportsBeforeChange(client); // Waits, or says why nobody answers.
        } else {
          cluster().checkOthers(all.known());
        }
      }
      return null;
    }
    Overview overview = cluster().overview(client, null);
    if (!overview.silent().isEmpty()) {
      cluster()
          .output
          .warn("no answer from " + overview.silent().keySet()
              + ". Groups that no other server runs are left out.");
    }
    return overview;
  }

  /** Returns whether the command is for all of these groups. */
  public boolean appliesTo(Set<GroupId> groups) {
    if (!isAsked && !cluster().isGroupNamed()) {
      cluster().checkOthers(groups);
    }
    return isAsked();
  }

  /** Returns whether the operator has asked for all groups. */
  public boolean isAsked() {
    if (isAsked && cluster().isGroupNamed()) {
      throw new ParameterException(
          command.commandLine(), "--group and --all-groups exclude each other");
    }
    return isAsked;
  }

  /** Returns a runner with the operator's number of groups at a time, or else with this one. */
  public GroupRunner runner(int usual) {
    return new GroupRunner(parallel == 0 ? usual : parallel, cluster().timeout().multipliedBy(3));
  }

  /**
   * Makes a request in each of these groups, and adds the outcomes to {@code groupResults}.
   *
   * @param title label of the progress bar
   */
  public void send(
      RaftClient<Bytes, Bytes> client,
      Overview overview,
      Map<GroupId, Request> requests,
      GroupResults groupResults,
      String title)
      throws InterruptedException {
    GroupRunner.Task task = group -> {
      ToolClient.of(client).identities().requireVerified(group);
      try (RaftClient<Bytes, Bytes> ofGroup = ToolClient.forGroup(client, group, overview)) {
        Waits.join(Objects.requireNonNull(requests.get(group)).send(ofGroup));
      }
    };
    runner(64)
        .run(
            requests.keySet(),
            task,
            groupResults,
            cluster().output.progress(title, requests.size()));
  }

  private ClusterCommand cluster() {
    return (ClusterCommand) command.userObject();
  }
}
