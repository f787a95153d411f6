// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static io.quorate.transport.netty.client.ScriptedServers.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.ReadConsistency;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientRequest.Ask;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.fixtures.Await;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.client.ScriptedServers.Mode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Queries that race on two servers. The clients do not retry, so every copy is a hedge. */
@Timeout(60)
@Tag("slow")
class HedgedReadsTest {
  private static final Duration DELAY = Duration.ofMillis(20);

  private final ScriptedServers servers = new ScriptedServers();
  private final RaftClient<String, String> client =
      servers.client().retries(false).hedgeAfter(DELAY).build();
  private int questions;

  HedgedReadsTest() throws IOException {}

  @AfterEach
  void stop() {
    client.close();
    servers.close();
  }

  private List<CompletableFuture<String>> queries(int count) {
    return Stream.generate(() -> client.query(NAME, "")).limit(count).toList();
  }

  @Test
  @DisplayName("a second server answers for a silent one, and gets the next queries first")
  void learns() {
    servers.a.mode = Mode.SILENT;
    for (int i = 0; i < 50; i++) {
      assertThat(client.query(NAME, "").join()).isNotEqualTo("a");
    }
    // After a pause of this process, the silent server may get a hedge.
    assertThat(servers.a.received).hasSizeLessThan(5);
  }

  @Test
  @DisplayName("all queries that wait for a silent server are hedged, also beyond the budget")
  void stranded() {
    servers.a.mode = Mode.SILENT;
    queries(200).forEach(query -> assertThat(query.join()).isNotEqualTo("a"));
  }

  @Test
  @DisplayName(
      "queries are stranded also if their server has answered another one before its pause")
  void strandedAfterAnswer() throws InterruptedException {
    servers.setAll(Mode.SLOW);
    List<CompletableFuture<String>> queries = queries(50);
    Await.until(() -> servers.received() >= 50);
    servers.a.mode = Mode.SILENT;
    servers.a.next().answer(Outcome.DONE);
    queries.get(0).join();
    Await.until(() -> {
      servers.b.answerHeld();
      servers.c.answerHeld();
      return queries.stream().allMatch(CompletableFuture::isDone);
    });
    assertThat(queries).noneMatch(CompletableFuture::isCompletedExceptionally);
  }

  @Test
  @DisplayName("the debt of one pause does not keep the client from hedging in the next one")
  void secondPause() {
    servers.a.mode = Mode.SILENT;
    queries(200).forEach(CompletableFuture::join);
    servers.a.mode = Mode.ANSWERS;
    servers.b.mode = Mode.SILENT;
    queries(20).forEach(query -> assertThat(query.join()).isNotEqualTo("b"));
  }

  @Test
  @DisplayName("new queries avoid a silent server also if the client does not retry")
  void avoidsSilent() throws InterruptedException {
    client.propose("opens the session").join();
    servers.setAll(Mode.SILENT);
    var _ = client.propose("x");
    Await.until(() -> servers.all.stream().anyMatch(server -> !server.held.isEmpty()));
    long heldAt = System.nanoTime();
    ScriptedServers.Server silent = servers.all.stream()
        .filter(server -> !server.held.isEmpty())
        .findFirst()
        .orElseThrow();
    silent.next();
    servers.all.forEach(server -> server.mode = server.equals(silent) ? Mode.SILENT : Mode.ANSWERS);
    Await.until(() -> System.nanoTime() - heldAt > 2 * DELAY.toNanos());
    client.query(NAME, "").join();
    assertThat(silent.held).isEmpty();
  }

  @Test
  @DisplayName("if all servers are slow, only the budget and one trial a second are spent")
  void budget() {
    long start = System.nanoTime();
    servers.setAll(Mode.SLOW);
    List<CompletableFuture<String>> queries = queries(200);
    Await.until(() -> servers.received() >= 210);
    assertThat(client.query(NAME, "", ReadConsistency.LINEARIZABLE, Duration.ofMillis(200)))
        .failsWithin(Await.LIMIT);
    long received = servers.received();
    long trials = 1 + Duration.ofNanos(System.nanoTime() - start).toSeconds();
    assertThat(received).isLessThanOrEqualTo(201 + 10 + 20 + trials);
    assertThat(queries).noneMatch(CompletableFuture::isDone);
  }

  @Test
  @DisplayName("the first server can still win")
  void firstWins() throws InterruptedException {
    servers.setAll(Mode.SLOW);
    CompletableFuture<String> query = client.query(NAME, "");
    servers.b.next();
    servers.a.next().answer(Outcome.DONE);
    assertThat(query.join()).isEqualTo("a");
  }

  @Test
  @DisplayName("a hedge that fails is followed by one on the third server")
  void hedgeFails() throws InterruptedException {
    servers.a.mode = Mode.SLOW;
    servers.b.mode = Mode.SLOW;
    CompletableFuture<String> query = client.query(NAME, "");
    servers.b.next().answer(Outcome.TRY_AGAIN);
    assertThat(query.join()).isEqualTo("c");
  }

  @Test
  @DisplayName("a refusal does not fail a query whose other attempt is open")
  void oneRefuses() throws InterruptedException {
    assertThat(afterRefusal(Outcome.DONE).join()).isEqualTo("a");
  }

  @Test
  @DisplayName("a refusal fails the query when the other attempt has failed too")
  void bothFail() throws InterruptedException {
    assertThatThrownBy(afterRefusal(Outcome.TRY_AGAIN)::join)
        .hasCauseInstanceOf(IllegalArgumentException.class)
        .hasMessageEndingWith("failed: b");
  }

  private CompletableFuture<String> afterRefusal(Outcome ofFirst) throws InterruptedException {
    servers.setAll(Mode.SLOW);
    CompletableFuture<String> query = client.query(NAME, "");
    servers.b.next().answer(Outcome.REFUSED);
    // The answers of this round follow the refusal.
    client.reports().join();
    assertThat(query).isNotDone();
    servers.a.next().answer(ofFirst);
    return query;
  }

  @Test
  @DisplayName("the second server gets the same consistency, and waits for the client's own write")
  void consistency() {
    ReadConsistency own = ReadConsistency.atLeast(client.propose("x").join().index());
    ReadConsistency later = ReadConsistency.atLeast(ScriptedServers.INDEX + 1);
    servers.a.mode = Mode.SILENT;
    assertThat(Stream.of(
                ReadConsistency.LOCAL,
                ReadConsistency.atLeast(1),
                own,
                later,
                ReadConsistency.LEASE,
                ReadConsistency.LINEARIZABLE)
            .map(this::consistencyReceived))
        .containsExactly(own, own, own, later, ReadConsistency.LEASE, ReadConsistency.LINEARIZABLE);
  }

  /** Returns the consistency that the winner of a query has received. */
  private ReadConsistency consistencyReceived(ReadConsistency asked) {
    // A losing attempt of an earlier query may arrive at any time.
    String question = "question " + ++questions;
    String winner = client.query(NAME, question, asked).join();
    return servers.all.stream()
        .filter(server -> server.id.value().equals(winner))
        .flatMap(server -> server.received.stream())
        .map(ClientRequest::action)
        .filter(action -> action instanceof Ask ask && ask.question().toUtf8().equals(question))
        .map(action -> ((Ask) action).consistency())
        .findFirst()
        .orElseThrow();
  }

  @Test
  @DisplayName("the preferred server waits for the client's own write too")
  void ownWriteOnPreferred() {
    ReadConsistency own = ReadConsistency.atLeast(client.propose("x").join().index());
    assertThat(consistencyReceived(ReadConsistency.LOCAL)).isEqualTo(own);
  }

  @Test
  @DisplayName("after a timeout, queries stop waiting for a write that the cluster has lost")
  void lostWrite() {
    client.propose("x").join();
    // Its log is shorter than the index of the write, as after a restore.
    servers.electSecond();
    servers.setAll(Mode.SLOW);
    assertThat(client.query(NAME, "", ReadConsistency.LOCAL, DELAY)).failsWithin(Await.LIMIT);
    servers.setAll(Mode.ANSWERS);
    Await.until(
        () -> consistencyReceived(ReadConsistency.LOCAL).equals(ReadConsistency.atLeast(5)));
  }

  @Test
  @DisplayName("commands are not hedged")
  void commands() {
    servers.a.mode = Mode.SLOW;
    client.reports().join();
    assertThat(client.propose("x", Duration.ofMillis(200))).failsWithin(Await.LIMIT);
    assertThat(servers.received()).isLessThanOrEqualTo(1);
  }

  @Test
  @DisplayName("a missing duration is named")
  @SuppressWarnings("NullAway")
  void missingDuration() {
    assertThatThrownBy(() -> servers.client().hedgeAfter(null))
        .isInstanceOf(NullPointerException.class)
        .hasMessage("hedgeAfter");
    assertThatThrownBy(() -> servers.client().timeout(null)).hasMessage("timeout");
  }

  @Test
  @DisplayName("the delay must be positive and at most a day")
  void invalidDelay() {
    for (Duration delay : List.of(Duration.ZERO, Duration.ofMillis(-1), Duration.ofDays(2))) {
      assertThatThrownBy(() -> servers.client().hedgeAfter(delay))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("hedgeAfter");
    }
  }
}
