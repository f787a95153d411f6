// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import io.quorate.ReadConsistency;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.ClientSession;
import io.quorate.client.IdentityFields;
import io.quorate.client.RetriedCommand;
import io.quorate.client.RetryState;
import io.quorate.client.WatchTimeoutField;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.session.SessionLimits;
import io.quorate.testing.simulation.network.SimulatedNetwork;
import io.quorate.testing.simulation.time.VirtualTime;
import io.quorate.wire.Fields;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A remote client with one connection to one server, as behind a load balancer. It runs the
 * {@link ClientSession} of {@code RaftClient} with the same pauses, but sends no second attempt
 * beside a late one.
 */
final class SimulatedClient {
  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

  private final GrayCluster cluster;
  private final SimulatedNetwork network;
  private final VirtualTime time;
  private final SplittableRandom random;
  private final NodeId server;
  private final ClientSession<Call> session =
      new ClientSession<>(SessionLimits.CLIENTS, new Owner());

  private final long oneWayNanos;

  /** For each request without an answer, what happens if the connection breaks. */
  private final Map<Object, Runnable> unanswered = new LinkedHashMap<>();

  private long disconnectedUntil = -1;
  private int failedOpenings;

  SimulatedClient(GrayCluster cluster, NodeId server, Duration roundTrip) {
    this.oneWayNanos = roundTrip.toNanos() / 2;
    this.cluster = cluster;
    this.network = cluster.network();
    this.time = cluster.time();
    this.random = cluster.newRandom();
    this.server = server;
  }

  private void tick() {
    session.tick();
    time.at(time.now() + TICK_NANOS, this::tick);
  }

  CompletableFuture<?> propose(Bytes command, Duration timeout) {
    return propose(command, timeout, () -> {});
  }

  CompletableFuture<ClientResponse> propose(Bytes command, Duration timeout, Runnable onRequest) {
    Call call = new Call(command, time.now() + timeout.toNanos(), onRequest);
    time.at(time.now(), () -> session.add(call));
    time.at(call.deadline, call::giveUp);
    return call.future;
  }

  /** Breaks the connection, and refuses a new one until this time. */
  void disconnect(long until) {
    disconnectedUntil = until;
    List<Runnable> lost = List.copyOf(unanswered.values());
    unanswered.clear();
    lost.forEach(Runnable::run);
  }

  private boolean isConnected() {
    return time.now() > disconnectedUntil;
  }

  /** Leaves a watch on the server that waits for this time. */
  void watchInVain(Duration wait) {
    ask(
        new ClientRequest.Ask(GrayServer.NEVER, ReadConsistency.LOCAL, Bytes.EMPTY),
        WatchTimeoutField.fields((int) wait.toMillis()),
        wait.toNanos(),
        response -> {});
  }

  /** Sends a request. The handler gets null if the connection is broken. */
  private void ask(
      ClientRequest.Action action,
      Fields fields,
      long nanos,
      Consumer<@Nullable ClientResponse> handler) {
    if (!isConnected()) {
      carry(() -> handler.accept(null));
      return;
    }
    long millis = Math.max(
        1, Math.min(ClientRequest.MAX_TIMEOUT_MILLIS, TimeUnit.NANOSECONDS.toMillis(nanos)));
    Bytes request = new ClientRequest(
            GroupId.FIRST, millis, action, fields.isEmpty() ? IdentityFields.ANY : fields)
        .toBytes();
    Object id = new Object();
    unanswered.put(id, () -> handler.accept(null));
    Consumer<Bytes> deliver = answer -> {
      if (unanswered.remove(id) != null) {
        handler.accept(ClientResponse.fromBytes(answer));
      }
    };
    carry(() -> {
      if (!cluster.server(server).isAlive()) {
        disconnect(Math.max(disconnectedUntil, time.now()));
      } else if (unanswered.containsKey(id)) {
        CompletableFuture<?> _ = network
            .askAsOperator(server, request)
            .thenAccept(answer -> carry(() -> deliver.accept(answer)));
      }
    });
  }

  private void backOff(int failures, int firstMillis, int maxMillis, Runnable retry) {
    int longest = Math.min(maxMillis, firstMillis << Math.min(failures - 1, 10));
    time.at(
        time.now() + TimeUnit.MILLISECONDS.toNanos(random.nextInt(longest / 2, longest)), retry);
  }

  private void carry(Runnable delivery) {
    time.at(time.now() + oneWayNanos, delivery);
  }

  private final class Owner implements ClientSession.Owner<Call> {
    @Override
    public void open() {
      long mark = random.nextLong();
      ask(new ClientRequest.OpenSession(mark), Fields.NONE, Episode.TIMEOUT, response -> {
        if (response == null || response.outcome() != Outcome.DONE) {
          session.onNotOpened(response);
          backOff(++failedOpenings, 200, 3200, session::openAgain);
          return;
        }
        session.onOpened(response, mark);
        tick();
      });
    }

    @Override
    public void send(Call call) {
      call.send();
    }

    @Override
    public long now() {
      return time.now();
    }

    @Override
    public void giveUp(Call call) {
      call.giveUp();
    }
  }

  private final class Call implements ClientSession.Call {
    private final CompletableFuture<ClientResponse> future = new CompletableFuture<>();
    private final RetryState retries = new RetryState();
    private final RetriedCommand command;
    private final long deadline;
    private final Runnable onRequest;
    private boolean wasConnected;
    private String reason = "no server has answered";

    Call(Bytes bytes, long deadline, Runnable onRequest) {
      this.onRequest = onRequest;
      this.command = new RetriedCommand(bytes, retries);
      this.deadline = deadline;
    }

    @Override
    public RetriedCommand command() {
      return command;
    }

    @Override
    public boolean isAbandoned() {
      return future.isDone() || time.now() >= deadline;
    }

    @Override
    public long deadline() {
      return deadline;
    }

    void send() {
      if (!future.isDone() && session.begin(this, server)) {
        retries.onSent();
        onRequest.run();
        wasConnected = isConnected();
        ask(command.action(), command.fields(), deadline - time.now(), this::onAnswer);
        session.sendWaiting();
      }
    }

    private void onAnswer(@Nullable ClientResponse response) {
      if (future.isDone()) {
        return;
      } else if (response == null) {
        if (wasConnected) {
          retries.onLost();
        } else {
          retries.onUndelivered();
        }
        retry(null, 10, 320);
        return;
      }
      switch (retries.onAnswer(response.outcome())) {
        case SUCCEED -> {
          session.onResult(this);
          end(() -> future.complete(response));
        }
        case FAIL, FIND_RESULT ->
          end(() -> future.completeExceptionally(command.failure(response)));
        case RETRY -> retry(response, 10, 320);
        case BACK_OFF -> retry(response, 200, Math.min(3200, command.maxPauseMillis()));
        case LEAVE_SESSION -> session.onExpired(this);
      }
    }

    private void retry(@Nullable ClientResponse response, int firstMillis, int maxMillis) {
      reason =
          response == null ? "the connection is broken" : response.content().toUtf8();
      if (session.onRetry(this, response)) {
        backOff(command.countPause(), firstMillis, maxMillis, this::send);
      }
    }

    void giveUp() {
      end(() -> future.completeExceptionally(retries.failureOfWrite(reason)));
    }

    private void end(Runnable completion) {
      if (!future.isDone()) {
        session.end(this);
        completion.run();
        session.sendWaiting();
      }
    }
  }
}
