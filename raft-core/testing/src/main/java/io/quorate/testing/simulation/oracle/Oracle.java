// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.oracle;

import io.quorate.core.RaftCore;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Effect;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.InstallSnapshotResponse;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.Fork;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.internal.CommandOutcome;
import io.quorate.spi.LogWrite;
import io.quorate.testing.invariant.CommandVersions;
import io.quorate.testing.invariant.CommittedIsDurable;
import io.quorate.testing.invariant.CompleteFeed;
import io.quorate.testing.invariant.ConfigurationSteps;
import io.quorate.testing.invariant.CurrentConfiguration;
import io.quorate.testing.invariant.DurablePromises;
import io.quorate.testing.invariant.ElectionQuorum;
import io.quorate.testing.invariant.ElectionSafety;
import io.quorate.testing.invariant.EntryTimes;
import io.quorate.testing.invariant.EqualDigests;
import io.quorate.testing.invariant.ExactlyOnce;
import io.quorate.testing.invariant.FailedCommands;
import io.quorate.testing.invariant.FencedCommands;
import io.quorate.testing.invariant.IdempotencyKeys;
import io.quorate.testing.invariant.IndexOrder;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.LeaderAppendOnly;
import io.quorate.testing.invariant.LeaderCompleteness;
import io.quorate.testing.invariant.LogImage;
import io.quorate.testing.invariant.LogMatching;
import io.quorate.testing.invariant.Monotonicity;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.invariant.QuorumContact;
import io.quorate.testing.invariant.ReadFreshness;
import io.quorate.testing.invariant.RisingTokens;
import io.quorate.testing.invariant.SendWindow;
import io.quorate.testing.invariant.StateMachineSafety;
import io.quorate.testing.invariant.TimerFirings;
import io.quorate.testing.invariant.TrueRemovals;
import io.quorate.testing.invariant.WriteSize;
import io.quorate.testing.simulation.plan.Settings;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Observes all servers and throws an {@link InvariantViolation} when a property does not hold. */
public final class Oracle {
  /**
   * Number of appends that a leader may send beyond the window to find the log position of a
   * follower.
   */
  private static final int PROBES = 2;

  private final boolean checkQuorum;
  private final ObservedServers servers = new ObservedServers();
  private final ElectionSafety elections = new ElectionSafety();
  private final LeaderAppendOnly appendOnly = new LeaderAppendOnly();
  private LogMatching matching = new LogMatching();
  private final LeaderCompleteness completeness = new LeaderCompleteness();
  private final StateMachineSafety applying = new StateMachineSafety();
  private final EqualDigests digests = new EqualDigests();
  private final CommittedIsDurable durability = new CommittedIsDurable();
  private final Monotonicity monotonicity = new Monotonicity();
  private final IndexOrder order = new IndexOrder();
  private final ConfigurationSteps configurations = new ConfigurationSteps();
  private final CurrentConfiguration current = new CurrentConfiguration();
  private final ElectionQuorum electionQuorum = new ElectionQuorum();
  private final TrueRemovals removals = new TrueRemovals();
  private final QuorumContact contact;
  private final SendWindow window;
  private final WriteSize writeSize;
  private ReadFreshness reads = new ReadFreshness();
  private ExactlyOnce commands = new ExactlyOnce();
  private EntryTimes times = new EntryTimes();
  private final FencedCommands fenced = new FencedCommands();
  private final FailedCommands failures = new FailedCommands();
  private CommandVersions versions = new CommandVersions();
  private final RisingTokens tokens = new RisingTokens();
  private final CompleteFeed feed = new CompleteFeed();
  private final TimerFirings timers = new TimerFirings();
  private final IdempotencyKeys keys;
  private final Map<EntryId, ClusterConfiguration> everInLogs = new LinkedHashMap<>();
  private long committed;
  private long checks;

  /** Creates an oracle for servers with these settings. */
  public Oracle(Settings settings) {
    contact = new QuorumContact(settings.electionNanos());
    keys = new IdempotencyKeys(settings.keyTime(), failures);
    checkQuorum = settings.checkQuorum();
    writeSize = new WriteSize(settings.coreOptions(settings.config()).maxListedFailures());
    window = new SendWindow(
        settings.maxInflightAppends() + PROBES,
        settings.maxInflightBytes() + settings.maxBatchBytes());
  }

  /** Returns the observed state of a server. The first call adds the server. */
  public ObservedServer stateOf(NodeId server) {
    return servers.stateOf(server);
  }

  /** Returns the observed state of all servers. */
  public Collection<ObservedServer> servers() {
    return servers.all();
  }

  /** Returns the check of reads. */
  public ReadFreshness reads() {
    return reads;
  }

  /** Returns the check of the versions that state machines see. */
  public CommandVersions versions() {
    return versions;
  }

  /** Returns the check of the clients' commands. */
  public ExactlyOnce commands() {
    return commands;
  }

  /** Returns the check of the commands that leader services propose. */
  public FencedCommands fenced() {
    return fenced;
  }

  /** Returns the check of commands that some servers cannot apply. */
  public FailedCommands failures() {
    return failures;
  }

  /** Returns the check of the tokens of leader services. */
  public RisingTokens tokens() {
    return tokens;
  }

  /** Returns the check of the change feed. */
  public CompleteFeed feed() {
    return feed;
  }

  /** Returns the check of the timers of state machines. */
  public TimerFirings timers() {
    return timers;
  }

  /** Returns the check of commands with idempotency keys. */
  public IdempotencyKeys keys() {
    return keys;
  }

  /**
   * Records that an operator continues the cluster from an earlier entry, with a forced
   * configuration or a backup. Later entries may be replaced. The entries and states up to this one
   * must stay, and terms and tokens must not repeat.
   */
  public void continueAfter(long index) {
    completeness.forgetAfter(index);
    applying.forgetAfter(index);
    digests.forgetAfter(index);
    timers.forgetAfter(index);
    keys.forgetAfter(index);
    committed = index;
    everInLogs.clear();
    removals.forced();
    servers.all().forEach(ObservedServer::forgetLostDisks);
    matching = new LogMatching();
    reads = new ReadFreshness();
    commands = new ExactlyOnce();
    times = new EntryTimes();
    versions = new CommandVersions();
  }

  /** Returns the highest index that any server has committed. */
  public long committed() {
    return committed;
  }

  /**
   * Returns all configurations that any log ever had above the highest committed index. A message
   * that is still on its way may bring one of them back.
   */
  public List<ClusterConfiguration> uncommittedConfigurations() {
    return everInLogs.entrySet().stream()
        .filter(entry -> entry.getKey().index() > committed)
        .map(Map.Entry::getValue)
        .toList();
  }

  /** Returns how many checks were made. */
  public long checks() {
    return checks;
  }

  /**
   * Records that a server starts.
   *
   * @param hardState hard state on its disk
   * @param log log on its disk
   * @param electionTimeout election timeout in nanoseconds
   */
  public void began(NodeId server, HardState hardState, LogImage log, long electionTimeout) {
    contact.started(server, electionTimeout);
    removals.started(server, log.configuration());
    monotonicity.started(server);
    monotonicity.onDisk(server, hardState);
    stateOf(server).began(hardState, log, electionTimeout);
  }

  /** Records that a core has learned of a large message on its link to another server. */
  public void busyLink(NodeId server, NodeId other, long clock) {
    contact.busyLink(server, other, clock);
  }

  /** Records that the process of a server has ended. */
  public void died(NodeId server) {
    stateOf(server).died();
    contact.died(server);
  }

  /** Records that a server got an empty disk. */
  public void wiped(NodeId server) {
    monotonicity.wiped(server);
    electionQuorum.wiped(server);
    stateOf(server).wiped();
  }

  /** Records a write that was reported as durable. */
  public void wrote(NodeId server, LogWrite write) {
    ObservedServer state = stateOf(server);
    Fork fork = state.hardState().fork();
    state.wrote(write);
    if (!state.hardState().fork().equals(fork)) {
      monotonicity.wiped(server); // The terms of a fork begin after the term of its last entry.
    }
    monotonicity.onDisk(server, state.hardState());
    checks++;
  }

  /** Checks a message that a server sends. */
  public void sent(Message message) {
    ObservedServer sender = stateOf(message.from());
    ObservedServer receiver = servers.find(message.to());
    LogImage leaderLog = null;
    if (receiver != null
        && receiver.leads()
        && receiver.status() != null
        && receiver.status().term() == message.term()) {
      leaderLog = receiver.memory();
    }
    new DurablePromises(sender.hardState(), sender.disk(), leaderLog).check(message);
    if (message instanceof AppendEntries append) {
      window.sent(append);
    }
    checks += 2;
  }

  /**
   * Records an answer that has reached the core of a server.
   *
   * @param clock time on the clock of the receiver
   */
  public void received(Message message, long clock) {
    if (message instanceof RequestVoteResponse vote) {
      electionQuorum.received(vote);
    } else if (message instanceof AppendEntriesResponse response) {
      answered(message, response.diskId(), clock);
    } else if (message instanceof InstallSnapshotResponse response) {
      answered(message, response.diskId(), clock);
    }
  }

  /**
   * Records an answer of a follower.
   *
   * @param disk id of the disk of the follower
   */
  private void answered(Message response, long disk, long clock) {
    NodeId leader = response.to();
    NodeId follower = response.from();
    window.received(leader, follower);
    monotonicity.answered(leader, follower, disk);
    CoreStatus status = stateOf(leader).status();
    if (status != null && servers.isOnDisk(status.configuration(), follower, disk)) {
      contact.received(leader, follower, response.term(), clock);
    }
  }

  /**
   * Checks the effects and the status of a core after a step. Returns the status.
   *
   * @param clock time on the clock of the server
   */
  public CoreStatus flushed(NodeId server, List<Effect> effects, RaftCore core, long clock) {
    ObservedServer state = stateOf(server);
    CoreStatus before = state.status();
    CoreStatus now = core.status();
    if (now.configurationIndex() == 0 && now.last().index() > 0) {
      failures.configured(0, now.configuration());
    }
    for (Effect effect : effects) {
      if (effect instanceof Effect.Persist persist) {
        persists(state, before, now, persist);
      } else if (effect instanceof Effect.Apply apply) {
        apply.entries().forEach(entry -> applies(server, entry, apply));
        apply.leftOut().keySet().forEach(this::leavesOut);
        checks += apply.entries().size();
      } else if (effect instanceof Effect.CommandFailed failed) {
        leavesOut(failed.index());
      } else if (effect instanceof Effect.ForkFollowed) {
        monotonicity.started(server);
      } else if (effect instanceof Effect.StateDiffers differs) {
        throw new InvariantViolation(Property.STATE_MACHINE_SAFETY, server + ": " + differs);
      }
    }
    state.observed(now);
    current.observed(now, state.currentLog());
    removals.committed(
        core.committedConfigurationIndex(now.commitIndex()),
        core.configurationAt(now.commitIndex()));
    removals.observed(now);
    if (checkQuorum) {
      contact.observed(now, clock);
    }
    monotonicity.inMemory(server, now.term(), now.votedFor(), now.commitIndex());
    boolean led = now.role() == RaftRole.LEADER && isLeading(before, now.term());
    if (led && before != null) {
      monotonicity.followers(before, now);
    }
    order.observed(
        now, state.currentLog(), state.disk(), follower -> servers.durableOf(now, follower));
    if (now.role() == RaftRole.LEADER && !led) {
      elections.elected(server, now.term());
      tokens.elected(server);
      electionQuorum.elected(
          server, state.hardState().diskId(), now.term(), now.configuration(), servers::isOnDisk);
      completeness.elected(server, now.term(), state.currentLog());
    }
    commits(state, before, now);
    checks += 7;
    return now;
  }

  private void applies(NodeId server, LogEntry entry, Effect.Apply apply) {
    // Another server may have received the command for which this one gets a no-op.
    applying.applied(server, apply.leftOut().getOrDefault(entry.index(), entry));
    times.applied(server, entry);
    timers.committed(entry);
    if (entry.kind() == EntryKind.OUTCOME) {
      applying.appended(entry);
      failures.decided(CommandOutcome.fromBytes(entry.payload()));
    } else if (entry.kind() == EntryKind.CONFIGURATION) {
      failures.configured(entry.index(), ClusterConfiguration.fromBytes(entry.payload()));
    }
  }

  /** Records a committed outcome that a server follows long before it reaches its entry. */
  private void leavesOut(long command) {
    failures.decided(new CommandOutcome(command, true, ""));
  }

  /** Records that a server cannot apply the command at this index. */
  public void cannotApply(NodeId server, long index) {
    failures.failedOn(server, index);
    applying.failed(index);
  }

  private static boolean isLeading(@Nullable CoreStatus status, long term) {
    return status != null && status.role() == RaftRole.LEADER && status.term() == term;
  }

  private void persists(
      ObservedServer state, @Nullable CoreStatus before, CoreStatus now, Effect.Persist persist) {
    boolean leads = now.role() == RaftRole.LEADER;
    if (leads && isLeading(before, now.term())) {
      appendOnly.wrote(state.id(), now.term(), persist.truncateFrom());
    }
    LogImage memory = state.currentLog();
    SnapshotMetadata base = persist.base();
    if (base != null && base.configurationIndex() > 0) {
      applying.configured(
          state.id(), base.lastIncluded().index(), base.configuration(), base.configurationIndex());
    }
    if (persist.truncateFrom() > 0) {
      long snapshot = base == null ? 0 : base.lastIncluded().index();
      completeness.cut(state.id(), memory, Math.max(persist.truncateFrom(), snapshot + 1));
    }
    memory.write(base, persist.truncateFrom(), List.of());
    for (LogEntry entry : persist.entries()) {
      if (entry.kind() == EntryKind.CONFIGURATION) {
        ClusterConfiguration configuration = ClusterConfiguration.fromBytes(entry.payload());
        everInLogs.put(entry.id(), configuration);
        if (leads && entry.term() == now.term()) {
          configurations.appended(
              state.id(),
              memory.configuration(),
              configuration,
              memory.configurationIndex() <= now.commitIndex(),
              memory.termAt(now.commitIndex()) == now.term());
        }
      }
      matching.appended(state.id(), memory.last(), entry);
      memory.append(List.of(entry));
    }
    HardState hardState = persist.hardState();
    if (hardState != null) {
      writeSize.writes(now, hardState, memory);
    }
    checks += persist.entries().size() + 1;
  }

  private void commits(ObservedServer state, @Nullable CoreStatus before, CoreStatus now) {
    LogImage memory = state.currentLog();
    long known = before == null ? memory.base().lastIncluded().index() : before.commitIndex();
    for (long index = known + 1; index <= now.commitIndex(); index++) {
      long term = memory.termAt(index);
      if (term > 0) {
        completeness.committed(state.id(), new EntryId(index, term), now.term());
        checks++;
      }
    }
    if (now.commitIndex() > committed) {
      committed = now.commitIndex();
      long term = memory.termAt(committed);
      // A leader that removes itself steps down when it commits this change.
      if ((now.role() == RaftRole.LEADER || isLeading(before, now.term())) && term > 0) {
        EntryId entry = new EntryId(committed, term);
        // The step that commits an entry may also append the next configuration. The entry counts
        // as committed under either configuration.
        durability.committed(
            state.id(),
            now.term(),
            entry,
            before == null ? now.configuration() : before.configuration(),
            now.configuration(),
            (configuration, node) ->
                servers.logsOf(configuration, node).stream().anyMatch(log -> log.holdsUpTo(entry)));
      }
    }
  }

  /**
   * Returns whether a server still has the disk with which it became a member of the configuration.
   */
  public boolean isOnItsDisk(ClusterConfiguration configuration, NodeId node) {
    return servers.isOnDisk(configuration, node, stateOf(node).hardState().diskId());
  }

  /**
   * Checks the state of a state machine that has applied a command or restored a snapshot.
   *
   * @param how description of the last step and the state, for the message of a violation
   */
  public void reached(NodeId server, long index, long fingerprint, Object how) {
    applying.reached(server, index, fingerprint, how);
    checks++;
  }

  /** Checks the state of a state machine with timers. */
  public void reached(TimerFirings.Step step, TimerFirings.State state) {
    if (!applying.isDisputed(step.command())) {
      timers.reached(step, state);
    }
    checks++;
  }

  /** Checks the digest of a state machine. Returns whether it could be compared with another. */
  public boolean compare(EqualDigests.Digest digest) {
    checks++;
    return !applying.isDisputed(digest.index()) && digests.compare(digest);
  }
}
