// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.CommandFailedException;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.runtime.hook.StateMachineHooks;
import io.quorate.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.Calendar;
import java.util.List;
import java.util.TimeZone;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command may read a time in the JVM's zone only while all members have the same zone. */
@Tag("slow")
class TimeZonesTest {
  private static final NodeId LAST = NodeId.of("n3");
  private static final List<String> IN_DEFAULT_ZONE =
      List.of("timestamp", "date", "local", "caught");

  @TempDir
  private Path home;

  private String lastZone = "Etc/UTC";

  /** Counts its commands, each of which reads a time in its own way. */
  private static final class Clock extends SqliteStateMachine<String, Integer> {
    private final transient List<String> attempts = new CopyOnWriteArrayList<>();

    Clock(Path directory) throws IOException {
      super(directory);
    }

    @Override
    protected Integer apply(Connection db, Entry<String> entry) throws SQLException {
      attempts.add(entry.command());
      update(db, "CREATE TABLE IF NOT EXISTS calls (way)");
      update(db, "INSERT INTO calls VALUES (?)", entry.command());
      ResultSet row = db.createStatement()
          .executeQuery("SELECT '2027-01-02 03:04:05.000', NULL, count(*) FROM calls");
      int calls = row.getInt(3);
      var _ = switch (entry.command()) {
        case "timestamp" -> row.getTimestamp(1);
        case "date" -> row.getDate(1);
        case "local" -> row.getObject(1, LocalDateTime.class);
        case "caught" -> timeOrNothing(row);
        case "calendar" -> row.getTimestamp(1, Calendar.getInstance(TimeZone.getTimeZone("UTC")));
        case "null" -> row.getTimestamp(2);
        default -> row.getString(1);
      };
      return calls;
    }

    private static Object timeOrNothing(ResultSet row) {
      try {
        return row.getTime(1);
      } catch (SQLException _) {
        return "";
      }
    }

    @Override
    protected Integer onViolation(String command, SQLException violation) {
      return -1;
    }
  }

  private Clock open(Path directory) throws IOException {
    TimeZone before = TimeZone.getDefault();
    boolean isLast = home.relativize(directory).toString().contains(LAST.value());
    TimeZone.setDefault(TimeZone.getTimeZone(isLast ? lastZone : "UTC"));
    try {
      return new Clock(directory);
    } finally {
      TimeZone.setDefault(before);
    }
  }

  private List<Finding> moveLastServer(TestCluster<String, Integer, Clock> cluster, String zone) {
    lastZone = zone;
    cluster.crash(LAST);
    cluster.restart(LAST);
    cluster.advance(Duration.ofSeconds(3));
    cluster.settle();
    return cluster.node(cluster.leader()).health().findings();
  }

  @Test
  void aCommandFailsOnlyWhileTheZonesDiffer() {
    RaftConfig config = RaftConfig.builder().build();
    try (var cluster = TestCluster.startOnDisk(3, 1, config, home, this::open, Codec.utf8())) {
      assertThat(moveLastServer(cluster, "Etc/UTC")).isEmpty();
      IN_DEFAULT_ZONE.forEach(cluster::propose);

      assertThat(moveLastServer(cluster, "Europe/Berlin"))
          .singleElement()
          .returns("zones-differ", Finding::kind)
          .matches(finding -> finding.problem().contains("UTC on n2, Europe/Berlin on n3"));
      for (String way : IN_DEFAULT_ZONE) {
        assertThatThrownBy(() -> cluster.propose(way))
            .isInstanceOf(CommandFailedException.class)
            .hasMessageContainingAll("without a Calendar", "Europe/Berlin on n3");
      }
      assertThat(List.of("calendar", "null", "text"))
          .map(way -> cluster.propose(way).result())
          .containsExactly(5, 6, 7);

      assertThat(moveLastServer(cluster, "UTC")).isEmpty();
      assertThat(cluster.propose("timestamp").result()).isEqualTo(8);
    }
  }

  @Test
  void aFollowerThatAloneKnowsOfOtherZonesRunsTheCommandAgain() {
    RaftConfig config = RaftConfig.builder().build();
    try (var cluster = TestCluster.startOnDisk(3, 1, config, home, this::open, Codec.utf8())) {
      cluster.settle();
      NodeId follower = cluster.leader().equals(LAST) ? NodeId.of("n1") : LAST;
      StateMachineHooks.useZoneDifference(cluster.stateMachine(follower), () -> "other zones");
      IN_DEFAULT_ZONE.forEach(cluster::propose);
      cluster.settle();

      assertThat(cluster.stateMachine(follower).attempts)
          .isEqualTo(
              IN_DEFAULT_ZONE.stream().flatMap(way -> Stream.of(way, way)).toList());
      assertThat(cluster.await(cluster.node(follower).propose("text")).result()).isEqualTo(5);
    }
  }
}
