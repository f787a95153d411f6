// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static io.quorate.testing.MixedServers.N1;
import static io.quorate.testing.MixedServers.N2;
import static io.quorate.testing.MixedServers.N3;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.CommandFailedException;
import io.quorate.Entry;
import io.quorate.NodeStoppedException;
import io.quorate.RaftConfig;
import io.quorate.ReadConsistency;
import io.quorate.SnapshotPolicy;
import io.quorate.StateMachine;
import io.quorate.model.NodeId;
import io.quorate.text.SafeLogger;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers in virtual time that restart with another release. n1 leads at first. */
@Tag("slow")
class ReplayCheckTest {
  private static final List<NodeId> ALL = List.of(N1, N2, N3);
  private static final long LARGE = 1000;
  private static final Consumer<Account> RIGHT = withFee(0);
  private static final Consumer<Account> WITH_FEE = withFee(10);

  /** A balance. The fields before it are what differs between releases. */
  private static final class Account implements StateMachine<Long, Long> {
    /** Taken from large deposits. */
    long fee;

    int version = 1;
    long salt = 1;
    boolean refusesDebts = true;
    boolean hasDigest = true;

    /** Taken before a debt is refused, which is a bug. */
    long fine;

    long balance;

    @Override
    public Long apply(Entry<Long> entry) {
      if (entry.command() < 0 && refusesDebts) {
        balance -= fine;
        throw new IllegalArgumentException("a debt");
      }
      return balance += entry.command() - (entry.command() >= LARGE ? fee : 0);
    }

    @Override
    public int version() {
      return version;
    }

    @Override
    public long digest() {
      return hasDigest ? 4 * balance + salt : NO_DIGEST;
    }

    @Override
    public Capture snapshot() {
      long copy = balance;
      return out -> new DataOutputStream(out).writeLong(copy);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      balance = new DataInputStream(in).readLong();
    }
  }

  private final MixedServers servers = new MixedServers();
  private final Map<NodeId, Account> accounts = new TreeMap<>();

  @BeforeEach
  void installRightRelease() {
    ALL.forEach(id -> install(id, RIGHT));
  }

  private static Consumer<Account> withFee(long fee) {
    return account -> account.fee = fee;
  }

  private void install(NodeId id, Consumer<Account> release) {
    servers.server(id).release = () -> {
      Account account = new Account();
      release.accept(account);
      accounts.put(id, account);
      return account;
    };
  }

  private void restart(NodeId id, Consumer<Account> release) {
    servers.server(id).crash();
    install(id, release);
    servers.server(id).start();
  }

  private void pass(int seconds) {
    servers.pass(Duration.ofSeconds(seconds));
  }

  /** Returns the index of a deposit, after which each server has taken a digest. */
  private long deposit(long amount) {
    long index = servers.await(servers.node(N1).propose(amount)).index();
    pass(2);
    return index;
  }

  private void awaitStoredDigests() {
    pass(11);
  }

  private @Nullable String stopReason(NodeId id) {
    return servers.node(id).status().stopReason();
  }

  private long balance(NodeId id) {
    return servers.await(servers.node(id).read(() -> requireNonNull(accounts.get(id)).balance));
  }

  private void assertHealthy(NodeId id, long balance) {
    pass(3);
    assertThat(stopReason(id)).isNull();
    assertThat(servers.isReady(id)).isTrue();
    assertThat(servers.node(id).health().findings()).isEmpty();
    assertThat(balance(id)).isEqualTo(balance);
  }

  @ParameterizedTest(name = "quiescent: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName(
      "a release that rewrites history stops and names the entries, and the old one goes on")
  void stops(boolean areQuiescent) {
    servers.areQuiescent = areQuiescent;
    servers.form();
    deposit(100);
    long changed = deposit(LARGE);
    deposit(100);
    awaitStoredDigests();

    restart(N2, WITH_FEE.andThen(account -> account.version = 2));
    pass(1);
    assertThat(stopReason(N2)).contains("entries " + changed + " to " + changed + " differently");
    assertThat(servers.node(N2).health().ready()).isFalse();
    assertThat(servers.node(N2).health().live()).as("a restart is useless").isTrue();

    restart(N2, WITH_FEE);
    awaitStoredDigests();
    assertThat(stopReason(N2)).as("at the second start").contains("differently");

    restart(N2, RIGHT);
    assertHealthy(N2, 1201);
  }

  @Test
  @DisplayName(
      "a change before an exception stops the replay, which names the command and a way out")
  void halfACommand() {
    ALL.forEach(id -> install(id, account -> account.fine = 7));
    servers.form();
    long failed = deposit(100) + 1;
    assertThatThrownBy(() -> deposit(-1)).hasMessageContaining("a debt");
    deposit(100);
    awaitStoredDigests();

    ALL.forEach(id -> restart(id, RIGHT));
    pass(5);
    // Once two servers have stopped, the third one may never learn that the entries are committed.
    assertThat(ALL).noneMatch(servers::isReady);
    assertThat(ALL)
        .filteredOn(id -> stopReason(id) != null)
        .hasSizeGreaterThan(1)
        .allSatisfy(id -> assertThat(stopReason(id))
            .contains("left out the failed command at entry " + failed + ".", "digestVersion"));

    ALL.forEach(
        id -> servers.server(id).config = RaftConfig.builder().digestVersion(2).build());
    ALL.forEach(id -> restart(id, RIGHT));
    pass(5);
    ALL.forEach(id -> assertHealthy(id, 201));
  }

  @Test
  @DisplayName("nobody reads the state or gets a snapshot before the comparison")
  void holdsBack() {
    servers.form();
    deposit(LARGE);
    for (int i = 0; i < 20; i++) {
      servers.await(servers.node(N1).propose(1L));
    }
    awaitStoredDigests();
    SnapshotPolicy often =
        SnapshotPolicy.builder().everyEntries(1).trailingEntries(0).build();
    servers.server(N2).config =
        RaftConfig.builder().maxBatchBytes(1).snapshots(often).build();

    restart(N2, WITH_FEE);
    CompletableFuture<Long> read = servers.node(N2).read(() -> 1L, ReadConsistency.LOCAL);
    CompletableFuture<?> snapshot = servers.node(N2).snapshot();

    assertThatThrownBy(() -> servers.await(read)).isInstanceOf(NodeStoppedException.class);
    assertThatThrownBy(() -> servers.await(snapshot)).isInstanceOf(NodeStoppedException.class);
    assertThat(servers.node(N2).status().snapshotIndex()).isZero();
  }

  @Test
  @DisplayName("a right release answers local reads without a leader, and logs what it has checked")
  void reports() {
    servers.form();
    long last = deposit(LARGE);
    awaitStoredDigests();
    servers.server(N1).crash();
    servers.server(N3).crash();
    List<String> lines = new ArrayList<>();

    SafeLogger.redirect(lines::add, () -> {
      restart(N2, RIGHT);
      Account account = requireNonNull(accounts.get(N2));
      assertThat(servers.await(servers.node(N2).read(() -> account.balance, ReadConsistency.LOCAL)))
          .isEqualTo(1001);
      pass(3);
    });

    assertThat(lines)
        .filteredOn(line -> line.contains("replayed"))
        .singleElement()
        .asString()
        .contains("checked " + last + " of " + last);
  }

  @Test
  @DisplayName("the version does not rise by itself while the last server is being checked")
  void automaticVersion() {
    RaftConfig config = RaftConfig.builder().automaticVersion(true).build();
    ALL.forEach(id -> servers.server(id).config = config);
    install(N2, account -> account.version = 2);
    install(N3, account -> account.version = 2);
    servers.form();
    deposit(LARGE);
    awaitStoredDigests();

    restart(N1, WITH_FEE.andThen(account -> account.version = 2));
    servers.server(N1).hang("apply", Duration.ofSeconds(4));
    pass(5);
    assertThat(stopReason(N1)).contains("differently");

    restart(N1, RIGHT);
    assertHealthy(N1, 1001);
  }

  @Test
  @DisplayName("a right release announces its version after the comparison")
  void announcesLater() {
    servers.form();
    deposit(LARGE);
    awaitStoredDigests();

    restart(N2, account -> account.version = 2);
    servers.server(N2).hang("apply", Duration.ofSeconds(2));
    pass(1);
    assertThat(servers.node(N1).status().configuration().member(N2).version()).isLessThan(2);

    pass(2);
    assertThat(servers.node(N1).status().configuration().member(N2).version()).isEqualTo(2);
  }

  @ParameterizedTest(name = "agreed at first: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("after a snapshot the others blame the release, and its digests stop no rollback")
  void nothingToReplay(boolean isAgreedAtFirst) {
    servers.form();
    deposit(LARGE);
    servers.await(servers.node(N2).snapshot());
    awaitStoredDigests();

    restart(N2, WITH_FEE);
    if (isAgreedAtFirst) {
      deposit(1);
      assertThat(servers.isReady(N2)).isTrue();
    }
    deposit(LARGE);
    awaitStoredDigests();
    assertThat(stopReason(N2)).isNull();
    assertThat(servers.isReady(N2)).isFalse();

    restart(N2, RIGHT);
    assertHealthy(N2, isAgreedAtFirst ? 2002 : 2001);
  }

  @Test
  @DisplayName("an idle server whose snapshot ends its log needs no write to serve")
  void idleAfterSnapshot() {
    servers.form();
    deposit(LARGE);
    servers.await(servers.node(N2).snapshot());
    awaitStoredDigests();

    restart(N2, RIGHT);
    assertHealthy(N2, 1001);

    restart(N2, account -> account.salt = 2);
    pass(1);
    assertThat(stopReason(N2)).contains("computes its digest differently", "or the snapshot");
  }

  @Test
  @DisplayName("a higher digestVersion can be rolled back")
  void digestVersionRolledBack() {
    for (NodeId id : ALL) {
      servers.server(id).config = RaftConfig.builder().digestVersion(2).build();
      install(id, account -> account.salt = 2);
    }
    servers.form();
    deposit(LARGE);

    for (NodeId id : List.of(N3, N2, N1)) {
      servers.server(id).config = RaftConfig.DEFAULT;
      restart(id, RIGHT);
      assertHealthy(id, 1001);
    }
  }

  @Test
  @DisplayName("a server that is marked as diverged late withdraws the digests that it has stored")
  void withdraws() {
    servers.form();
    servers.server(N3).hang("apply", Duration.ofSeconds(16));
    requireNonNull(accounts.get(N2)).fee = 10;
    deposit(LARGE);
    pass(18);
    assertThat(servers.isReady(N2)).isFalse();

    restart(N2, RIGHT);
    assertHealthy(N2, 1001);
  }

  @Test
  @DisplayName("digests of a diverged server are not stored after its mark has ended")
  void markEnds() {
    servers.form();
    for (long fee : List.of(10L, -10L)) {
      requireNonNull(accounts.get(N2)).fee = fee;
      deposit(LARGE);
    }
    assertHealthy(N2, 2001);
    awaitStoredDigests();

    restart(N2, RIGHT);
    assertHealthy(N2, 2001);
  }

  @Test
  @DisplayName("a restarted server stores no digests that nobody has confirmed")
  void unconfirmed() {
    install(N1, account -> account.hasDigest = false);
    install(N3, account -> account.hasDigest = false);
    servers.form();
    restart(N2, WITH_FEE);
    deposit(LARGE);
    awaitStoredDigests();

    restart(N2, RIGHT);
    assertThat(balance(N2)).isEqualTo(1001);
  }

  @Test
  @DisplayName("the digest of a state with a command that has later failed is not compared")
  void failedCommand() {
    install(N2, account -> account.refusesDebts = false);
    servers.form();
    CompletableFuture<?> debt = servers.node(N1).propose(-5L);
    servers.server(N3).hang("apply", Duration.ofSeconds(1));
    servers.runUntil(() -> requireNonNull(accounts.get(N2)).balance < 0);
    servers.cut(N2, N1);
    servers.cut(N2, N3);
    assertThatThrownBy(() -> servers.await(debt)).isInstanceOf(CommandFailedException.class);
    deposit(100);
    awaitStoredDigests();

    servers.network.mend();
    restart(N2, RIGHT);
    assertHealthy(N2, 101);
  }

  @Test
  @DisplayName("a changed digest() stops the server, until the operator raises digestVersion")
  void changedDigest() {
    Consumer<Account> salted = account -> account.salt = 2;
    servers.form();
    deposit(LARGE);
    awaitStoredDigests();
    restart(N3, salted);
    pass(1);
    assertThat(stopReason(N3)).contains("digest() has changed", "digestVersion");

    for (NodeId id : List.of(N3, N2, N1)) {
      servers.server(id).config = RaftConfig.builder().digestVersion(2).build();
      restart(id, salted);
      assertHealthy(id, 1001);
    }

    requireNonNull(accounts.get(N3)).fee = 10;
    deposit(LARGE);
    assertThat(servers.isReady(N3)).as("the servers compare again").isFalse();
    awaitStoredDigests();
    restart(N2, salted.andThen(WITH_FEE));
    pass(1);
    assertThat(stopReason(N2)).contains("differently");
  }

  @Test
  @DisplayName("a release without digests starts")
  void noDigest() {
    servers.form();
    deposit(LARGE);
    awaitStoredDigests();

    restart(N2, account -> account.hasDigest = false);
    assertHealthy(N2, 1001);
  }
}
