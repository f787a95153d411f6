// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import io.quorate.Codec;
import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.cli.console.ArgumentConverters;
import io.quorate.cli.console.GroupFormat;
import io.quorate.cli.console.Output;
import io.quorate.cli.console.UsageException;
import io.quorate.cli.status.ClusterStatus;
import io.quorate.concurrent.Waits;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.text.UserInput;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.Tls;
import io.quorate.transport.netty.overview.ListedIdentities;
import io.quorate.transport.netty.overview.Overview;
import io.quorate.transport.netty.tool.ToolClient;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command for a running cluster, with the options that all of these commands have. */
public abstract class ClusterCommand implements Callable<Integer> {
  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      defaultValue = "${env:QUORATE_CLUSTER}",
      description = "Name of the cluster, as the application passes it to NettyTransport.builder."
          + " Default: the environment variable QUORATE_CLUSTER.")
  private @Nullable String cluster;

  @Option(
      names = "--server",
      split = ",",
      paramLabel = "HOST:PORT",
      defaultValue = "${env:QUORATE_SERVERS}",
      description = "Address of a server. One is enough if that server runs."
          + " Default: the environment variable QUORATE_SERVERS.")
  private @Nullable List<String> servers;

  @Option(
      names = "--group",
      paramLabel = "N",
      defaultValue = "0",
      description = "Group id on a RaftServer (Multi-Raft). Default: ${DEFAULT-VALUE}.")
  private long group;

  @Option(
      names = "--identity",
      paramLabel = "HEX",
      description =
          "Identity of the chosen or first group, as status shows it. Other servers are refused."
              + " Default: the environment variable QUORATE_IDENTITY.")
  private @Nullable String identity;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      defaultValue = "10",
      converter = ArgumentConverters.Timeout.class,
      description = "Timeout for finding a server that takes the request, such as 30s or 2m."
          + " Default: 10 seconds.")
  private long timeoutMillis;

  @Mixin
  private final TlsOptions tlsOptions = new TlsOptions();

  @Mixin
  public final Output output = new Output();

  @Spec
  public CommandSpec spec;

  private List<String> addresses = List.of();
  private boolean hasFoundGroup;

  public final GroupId group() {
    return new GroupId(group);
  }

  /** Returns whether the operator has chosen a group, or the command has found the only one. */
  protected final boolean isGroupNamed() {
    return hasFoundGroup || spec.commandLine().getParseResult().hasMatchedOption("--group");
  }

  /** Returns the name of the cluster, or an empty text if the command needs none. */
  public final String cluster() {
    return UserInput.strip(Objects.requireNonNullElse(cluster, ""));
  }

  public final Duration timeout() {
    return Duration.ofMillis(timeoutMillis);
  }

  /**
   * Returns what all servers say about one group, or about all groups for null.
   *
   * @throws RuntimeException if no server reports on such a group within the timeout
   */
  public final Overview overview(RaftClient<Bytes, Bytes> client, @Nullable GroupId only) {
    long deadline = System.nanoTime() + timeout().toNanos();
    while (true) {
      Overview overview = Waits.join(ToolClient.of(client).overview(only));
      requireAgreement(ToolClient.of(client).identities(), only);
      if (!overview.groups().isEmpty()) {
        return overview;
      }
      if (only != null || overview.addresses().isEmpty()) {
        requireGroup(client, only);
      }
      if (System.nanoTime() - deadline >= 0) {
        throw new IllegalStateException("no server that answers runs a group");
      }
      // A server listens before its groups have started.
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
    }
  }

  /** Waits for a server that runs the group of the client. The failure has the servers' reasons. */
  private void requireGroup(RaftClient<Bytes, Bytes> client, @Nullable GroupId only) {
    var _ = only == null ? Waits.join(client.reports()) : reports(client);
  }

  /**
   * Returns the reports about the chosen group. A client waits for a group that may still start, so
   * this method looks for a mistyped one if the reports take long. If {@link #onlyGroup} allows
   * another group, this method may throw {@link OnlyGroup.Found} to start the command again, so
   * call it before any change.
   */
  public final List<ServerReport> reports(RaftClient<Bytes, Bytes> client) {
    CompletableFuture<List<ServerReport>> reports = client.reports();
    var soon = reports.copy().completeOnTimeout(List.of(), 250, TimeUnit.MILLISECONDS);
    if (Waits.join(soon).isEmpty()) {
      CompletableFuture<@Nullable Overview> all =
          ToolClient.of(client).overview(null).handle((found, _) -> found);
      if (Waits.join(CompletableFuture.anyOf(reports, all)) instanceof Overview overview) {
        turnToOnlyGroup(overview);
        refuseMissingGroup(overview);
      }
    }
    return Waits.join(reports);
  }

  private void refuseMissingGroup(Overview overview) {
    if (lacksGroup(overview)) {
      throw new UsageException("the cluster does not run group " + group + ", but for example "
          + overview.groups().keySet().stream().map(GroupId::value).limit(10).toList()
          + ". Choose one with --group"
          + (overview.groups().size() == 1 ? " " + overview.groups().firstKey().value() : ""));
    }
  }

  /** Returns when the command may use the only group of a cluster instead of group 0. */
  protected OnlyGroup onlyGroup() {
    return OnlyGroup.NEVER;
  }

  /** Starts the command again if it takes the only group. It must not have changed anything yet. */
  final void turnToOnlyGroup(Overview all) {
    if (!isGroupNamed() && onlyGroup().isShownBy(all)) {
      throw new OnlyGroup.Found(all.groups().firstKey());
    }
  }

  /**
   * Waits for the first answer to a client of the structures, and explains a wrong group. It then
   * closes the tool's own client, which must not keep a connection that is reserved for operators.
   */
  public final void awaitFirstAnswer(RaftClient<Bytes, Bytes> client, CompletableFuture<?> answer)
      throws InterruptedException {
    if (!Waits.await(answer, TimeUnit.SECONDS.toNanos(1))) {
      var _ = reports(client);
    }
    var _ = Waits.join(answer);
    client.close();
  }

  /** Returns the {@link #reports}, after {@link #checkOthers}. */
  final List<ServerReport> reportsBeforeChange(RaftClient<Bytes, Bytes> client) {
    if (isGroupNamed()) {
      return reports(client);
    }
    // Both questions wait for a silent server at the same time, and only the reports may fail.
    CompletableFuture<Set<GroupId>> first = listGroups(client);
    List<ServerReport> reports = reports(client);
    Set<GroupId> groups = Waits.join(first);
    // A server listens before its groups have started.
    checkOthers(groups.isEmpty() ? Waits.join(listGroups(client)) : groups);
    return reports;
  }

  private static CompletableFuture<Set<GroupId>> listGroups(RaftClient<Bytes, Bytes> client) {
    return ToolClient.of(client)
        .overview(null)
        .<Set<GroupId>>thenApply(Overview::known)
        .exceptionally(_ -> Set.of());
  }

  /**
   * Refuses to take group 0 by default if {@code --all-groups} could take more. A command without
   * that option is always for one group, and only warns.
   *
   * @param groups all groups, or none if they cannot be listed
   */
  public final void checkOthers(Set<GroupId> groups) {
    List<GroupId> others =
        groups.stream().filter(other -> !other.equals(GroupId.FIRST)).toList();
    if (spec.findOption("--all-groups") == null) {
      if (!others.isEmpty()) {
        output.warn("this command takes only group 0, and leaves out "
            + GroupFormat.describe(others) + ". Choose each group with --group N.");
      }
    } else if (!isGroupNamed() && (groups.isEmpty() || !others.isEmpty())) {
      throw new UsageException((groups.isEmpty()
              ? "the groups cannot be listed, so the default of group 0 may leave out others"
              : "the default of group 0 leaves out " + GroupFormat.describe(others))
          + ". Add --all-groups, or --group "
          + (groups.size() == 1 ? others.get(0).value() : "N"));
    }
  }

  /** Returns whether the command shows itself that the given addresses disagree. */
  boolean reportsDisagreement() {
    return false;
  }

  private void requireAgreement(ListedIdentities identities, @Nullable GroupId only) {
    String disagreement = identities.disagreement(only);
    if (disagreement != null && !reportsDisagreement()) {
      throw new IllegalStateException(
          disagreement + ". Give only the addresses of one cluster, or choose one with --identity");
    }
  }

  private boolean lacksGroup(Overview all) {
    return !all.groups().isEmpty()
        && !all.groups().containsKey(group())
        && !all.stored().containsKey(group())
        && all.silent().isEmpty()
        && all.addresses().size() >= addresses.size();
  }

  /** Returns the status of the leader of the chosen group, or of the server that knows most. */
  public final RaftStatus best(RaftClient<Bytes, Bytes> client) {
    return ClusterStatus.best(reports(client));
  }

  /** Refuses an id that belongs neither to a member nor to a server that has answered. */
  public static void requireServer(List<ServerReport> reports, NodeId id) {
    if (reports.stream().noneMatch(report -> report.status().self().equals(id))) {
      MemberChecks.requireMember(ClusterStatus.best(reports), id);
    }
  }

  /** Runs the command. Returns its exit code. */
  public abstract int run(RaftClient<Bytes, Bytes> client) throws Exception;

  @Override
  public Integer call() throws Exception {
    if (cluster == null || servers == null) {
      throw new ParameterException(
          spec.commandLine(), "Missing required options: '--cluster=NAME', '--server=HOST:PORT'");
    }
    String typed = String.join(",", servers);
    addresses = ArgumentConverters.checked(
        "--server or QUORATE_SERVERS", () -> NodeAddress.parseList(typed));
    try {
      return connectAndRun();
    } catch (OnlyGroup.Found found) {
      group = found.group;
      hasFoundGroup = true;
      output.note("Using group " + group + ", the only group of this cluster.");
      return connectAndRun();
    }
  }

  private int connectAndRun() throws Exception {
    var builder = builder();
    configure(builder);
    String named = namedIdentity();
    if (named != null && !isGroupNamed() && takesAllGroups()) {
      builder.group(groupWith(named, tlsOptions.tls()).value());
    }
    try (RaftClient<Bytes, Bytes> client = builder.build()) {
      ToolClient.of(client).certificateWarning().ifPresent(output::warn);
      if (addresses.size() > 1 && !reportsDisagreement()) {
        requireAgreement(Waits.join(ToolClient.of(client).compareGivenServers()), null);
      }
      return run(client);
    }
  }

  /** Gives a client the addresses, group, timeout, identity and certificate of this command. */
  public final void configure(RaftClient.Builder<?, ?> builder) {
    aim(builder);
    String named = namedIdentity();
    if (named != null) {
      var _ = ArgumentConverters.checked(
          "--identity or QUORATE_IDENTITY", () -> builder.identity(named));
    }
    Tls tls = tlsOptions.tls();
    if (tls != null) {
      builder.tls(tls);
    }
  }

  private @Nullable String namedIdentity() {
    return identityIn(identity, System.getenv("QUORATE_IDENTITY"));
  }

  private <C, R> RaftClient.Builder<C, R> aim(RaftClient.Builder<C, R> builder) {
    return builder.servers(addresses).group(group).timeout(timeout());
  }

  private RaftClient.Builder<Bytes, Bytes> builder() {
    return ArgumentConverters.checked(
            "--cluster or QUORATE_CLUSTER",
            () -> RaftClient.builder(cluster(), Codec.bytes(), Codec.bytes()))
        .operator(isForOperators());
  }

  /** Returns whether the command may use the connections that servers reserve for operators. */
  boolean isForOperators() {
    return true;
  }

  /** Returns whether the command is for all groups, unless the operator has chosen one. */
  boolean takesAllGroups() {
    return spec.commandLine().getParseResult().hasMatchedOption("--all-groups");
  }

  /**
   * Returns the first group of a given server if it has this identity, and otherwise group 0. This
   * needs a client of its own, because a client demands its identity of one fixed group, and
   * servers refuse it their list if that group has another one.
   */
  private GroupId groupWith(String named, @Nullable Tls tls) {
    try (var client = aim(tls == null ? builder() : builder().tls(tls)).build()) {
      return Waits.join(ToolClient.of(client).compareGivenServers())
          .ofGivenServers()
          .getOrDefault(UserInput.strip(named).toLowerCase(Locale.ROOT), GroupId.FIRST);
    }
  }

  /**
   * An empty variable counts as unset, because templates export it. An empty option is a mistake.
   */
  static @Nullable String identityIn(@Nullable String option, @Nullable String variable) {
    return option != null || variable == null || variable.isBlank() ? option : variable;
  }
}
