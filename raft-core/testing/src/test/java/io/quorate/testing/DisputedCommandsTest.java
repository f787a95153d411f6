// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.CommandFailedException;
import io.quorate.Entry;
import io.quorate.Health;
import io.quorate.StateMachine;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.text.SafeLogger;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that some servers apply, and on which others fail. */
class DisputedCommandsTest {
  private static final class Counter implements StateMachine<Long, Long> {
    long value;
    long unknownCommand;
    boolean isDown;
    boolean hasThrown;
    boolean knowsItsFaults;
    boolean hasSnapshots = true;
    boolean failsToCapture;
    int captures;

    @Override
    public Long apply(Entry<Long> entry) {
      if (isDown || entry.command() == unknownCommand) {
        hasThrown = true;
        throw new IllegalStateException("connection refused");
      }
      return value += entry.command();
    }

    @Override
    public boolean isFaultOfServer(Exception failure) {
      return knowsItsFaults;
    }

    @Override
    public @Nullable Capture snapshot() {
      captures++;
      if (failsToCapture) {
        throw new IllegalStateException("no snapshot now");
      }
      long copy = value;
      return hasSnapshots ? out -> new DataOutputStream(out).writeLong(copy) : null;
    }

    @Override
    public void restore(InputStream in) throws IOException {
      value = new DataInputStream(in).readLong();
    }
  }

  private final TestCluster<Long, Long, Counter> cluster =
      TestCluster.start(3, 2, Counter::new, Codec.int64());
  private final NodeId leader = cluster.leader();
  private final List<NodeId> followers =
      cluster.servers().stream().filter(id -> !id.equals(leader)).toList();
  private final NodeId follower = followers.get(0);

  DisputedCommandsTest() {
    cluster.propose(1L);
    cluster.settle();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private String awaitStop(NodeId server) {
    cluster.runUntil(() -> cluster.node(server).status().stopReason() != null);
    return String.valueOf(cluster.node(server).status().stopReason());
  }

  private long valueAfterRestart(NodeId server) {
    cluster.crash(server);
    cluster.restart(server);
    cluster.settle();
    return cluster.stateMachine(server).value;
  }

  @Test
  @DisplayName("C11: a leader whose database is down fails no command of a follower")
  void brokenLeader() {
    cluster.stateMachine(leader).isDown = true;

    assertThat(cluster.node(follower).propose(1L).join().result()).isEqualTo(2);
    assertThat(cluster.node(follower).propose(1L).join().result()).isEqualTo(3);
    assertThat(awaitStop(leader)).contains("connection refused");
  }

  @ParameterizedTest(name = "throws: {0}")
  @ValueSource(booleans = {true, false})
  @DisplayName("a leader whose snapshot for a repair fails does not try again with each heartbeat")
  void failingSnapshot(boolean isThrowing) {
    Counter leading = cluster.stateMachine(leader);
    leading.failsToCapture = isThrowing;
    leading.hasSnapshots = false;
    leading.unknownCommand = 7;
    cluster.stateMachine(followers.get(1)).unknownCommand = 7;
    cluster.cut(followers.get(1), leader);
    CompletableFuture<?> command = cluster.node(leader).propose(7L);
    cluster.runUntil(() -> cluster.stateMachine(follower).value == 8);
    cluster.heal();
    assertThatThrownBy(() -> cluster.await(command)).isInstanceOf(CommandFailedException.class);

    cluster.advance(Duration.ofSeconds(5));
    assertThat(cluster.stateMachine(follower).value).isEqualTo(8);
    assertThat(leading.captures).isEqualTo(2);

    leading.failsToCapture = false;
    leading.hasSnapshots = true;
    cluster.runUntil(() -> cluster.stateMachine(follower).value == 1);
  }

  @Test
  @DisplayName("a server that fails once asks for a restart, and blames the release after that")
  void failsOnce() {
    cluster.stateMachine(follower).isDown = true;
    cluster.propose(7L);
    assertThat(awaitStop(follower)).contains("restart this server");
    assertThat(cluster.node(follower).health().live()).isFalse();

    cluster.crash(follower);
    cluster.restart(follower);
    cluster.stateMachine(follower).unknownCommand = 7;
    assertThat(awaitStop(follower)).contains("a release that can apply it");
    assertThat(cluster.node(follower).health().live()).isTrue();
    assertThat(valueAfterRestart(follower)).isEqualTo(8);
  }

  @Test
  @DisplayName("servers that know their own faults stop without a vote, and a restart repairs them")
  void faultOfServer() {
    for (NodeId server : cluster.servers()) {
      cluster.stateMachine(server).isDown = true;
      cluster.stateMachine(server).knowsItsFaults = true;
    }
    assertThatThrownBy(() -> cluster.propose(7L)).isNotInstanceOf(CommandFailedException.class);
    assertThat(awaitStop(leader)).contains("connection refused");
    assertThat(cluster.node(leader).health().live()).isFalse();

    cluster.servers().forEach(cluster::crash);
    cluster.servers().forEach(cluster::restart);
    assertThat(cluster.propose(1L).result()).isEqualTo(9);
  }

  @Test
  @DisplayName("a command that most codecs cannot read fails, whatever the type of the exception")
  void codec() {
    Codec<Long> old = Codec.of(Codec.int64()::encode, DisputedCommandsTest::decodeWithoutSeven);
    List<NodeId> others = List.of(leader, followers.get(1));
    others.forEach(cluster::crash);
    others.forEach(server -> cluster.install(server, Counter::new, old));
    others.forEach(cluster::restart);
    cluster.await(cluster.node(cluster.leader()).transferLeadership(leader));

    assertThatThrownBy(() -> cluster.await(cluster.node(follower).propose(7L)))
        .isInstanceOf(CommandFailedException.class)
        .hasMessageContaining("unknown type");
    assertThat(cluster.propose(1L).result()).isEqualTo(2);
  }

  private static long decodeWithoutSeven(Bytes bytes) {
    long command = Codec.int64().decode(bytes);
    if (command == 7) {
      throw new UncheckedIOException(new IOException("unknown type"));
    }
    return command;
  }

  /** Lets the command 7 fail on all servers but the follower. */
  private void applyOnlyOnFollower() {
    cluster.stateMachine(leader).unknownCommand = 7;
    cluster.stateMachine(followers.get(1)).unknownCommand = 7;
    cluster.isolate(followers.get(1));
    CompletableFuture<?> command = cluster.node(leader).propose(7L);
    cluster.runUntil(() -> cluster.stateMachine(follower).value == 8);
    cluster.heal();
    assertThatThrownBy(() -> cluster.await(command)).isInstanceOf(CommandFailedException.class);
  }

  @Test
  @DisplayName("a server without snapshots that has applied a failed command asks for a restart")
  void wrongStateWithoutSnapshots() {
    cluster.servers().forEach(server -> cluster.stateMachine(server).hasSnapshots = false);
    applyOnlyOnFollower();

    assertThat(awaitStop(follower)).contains("has no snapshots", "start this server again");
    assertThat(cluster.node(follower).health().live()).isFalse();
    assertThat(valueAfterRestart(follower)).isOne();
  }

  @Test
  @DisplayName("a server whose leader takes no snapshot says what it waits for")
  void leaderWithoutSnapshots() {
    cluster.stateMachine(leader).hasSnapshots = false;
    applyOnlyOnFollower();
    cluster.advance(Duration.ofSeconds(10));

    Health health = cluster.node(follower).health();
    assertThat(health.ready()).isFalse();
    assertThat(health.findings().toString())
        .contains("waits for a snapshot of the leader", "restart " + follower);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("C11: a server stops with its state instead of dropping what it has acknowledged")
  void keepsAcknowledged(boolean restarts) {
    followers.forEach(server -> cluster.stateMachine(server).unknownCommand = 7);
    assertThat(cluster.propose(7L).result()).isEqualTo(8);
    cluster.isolate(leader);
    cluster.advance(Duration.ofSeconds(10));
    assertThat(cluster.await(cluster.node(follower).propose(1L)).result()).isEqualTo(2);
    if (restarts) {
      cluster.crash(leader);
      cluster.restart(leader);
    }
    cluster.heal();

    assertThat(awaitStop(leader)).contains("as failed", "has acknowledged");
    assertThat(cluster.node(leader).health().findings().toString()).contains("before you restart");
    assertThat(cluster.stateMachine(leader).value).isEqualTo(8);
    assertThat(cluster.node(leader).health().live())
        .as("nobody may restart it unseen")
        .isTrue();
    assertThat(valueAfterRestart(leader)).isEqualTo(2);
  }

  private static List<String> logOf(Runnable action) {
    List<String> lines = new ArrayList<>();
    SafeLogger.redirect(lines::add, action);
    return lines.stream().filter(line -> line.contains("has failed on entry")).toList();
  }

  @Test
  @DisplayName(
      "a failed command is in the log once for each server that ran it, and not in a replay")
  void logsFailedCommand() {
    cluster.servers().forEach(server -> cluster.stateMachine(server).unknownCommand = 7);
    List<String> lines = logOf(() -> {
      assertThatThrownBy(() -> cluster.propose(7L)).isInstanceOf(CommandFailedException.class);
      cluster.advance(Duration.ofSeconds(10));
    });

    assertThat(lines)
        .hasSize((int) cluster.servers().stream()
            .filter(server -> cluster.stateMachine(server).hasThrown)
            .count())
        .allMatch(line -> line.contains("connection refused"))
        .anyMatch(line -> line.startsWith("ERROR " + leader));
    assertThat(logOf(() -> valueAfterRestart(leader))).isEmpty();
  }

  @Test
  @DisplayName("a server that stops for an exception logs it")
  void logsWhenItStops() {
    cluster.stateMachine(follower).isDown = true;
    assertThat(logOf(() -> {
          cluster.propose(1L);
          awaitStop(follower);
        }))
        .singleElement()
        .asString()
        .contains("ERROR " + follower, "connection refused");
  }

  @Test
  @DisplayName("a server that waits long for an outcome logs its exception once")
  void logsWhileItWaits() {
    cluster.stateMachine(follower).isDown = true;

    assertThat(logOf(() -> {
          cluster.propose(1L);
          cluster.runUntil(() -> cluster.stateMachine(follower).hasThrown);
          cluster.isolate(follower);
          cluster.advance(Duration.ofSeconds(30));
        }))
        .singleElement()
        .asString()
        .contains("ERROR " + follower, "connection refused");
  }
}
