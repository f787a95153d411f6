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
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A remote client with one intact connection to one server, as behind a load balancer. It runs the
 * {@link ClientSession} of {@code RaftClient} with the same pauses, but sends no second attempt
 * beside a late one.
 */
final class SimulatedClient {
  private static final long LATENCY_NANOS = TimeUnit.MICROSECONDS.toNanos(500);
  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

  private final SimulatedNetwork network;
  private final VirtualTime time;
  private final SplittableRandom random;
  private final NodeId server;
  private final ClientSession<Call> session =
      new ClientSession<>(SessionLimits.CLIENTS, new Owner());

  SimulatedClient(GrayCluster cluster, NodeId server) {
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
    Call call = new Call(command, time.now() + timeout.toNanos());
    time.at(time.now(), () -> session.add(call));
    time.at(call.deadline, call::giveUp);
    return call.future;
  }

  /** Leaves a watch on the server that waits for this time. */
  void watchInVain(Duration wait) {
    ask(
        new ClientRequest.Ask(GrayServer.NEVER, ReadConsistency.LOCAL, Bytes.EMPTY),
        WatchTimeoutField.fields((int) wait.toMillis()),
        wait.toNanos(),
        response -> {});
  }

  /** Leaves a read of the change feed on the server that waits for most of this time. */
  void readChangesInVain(Duration wait) {
    ask(
        new ClientRequest.ReadChanges(Integer.MAX_VALUE),
        Fields.NONE,
        wait.toNanos(),
        response -> {});
  }

  private void ask(
      ClientRequest.Action action, Fields fields, long nanos, Consumer<ClientResponse> handler) {
    long millis = Math.max(1, TimeUnit.NANOSECONDS.toMillis(nanos));
    Bytes request = new ClientRequest(
            GroupId.FIRST, millis, action, fields.isEmpty() ? IdentityFields.ANY : fields)
        .toBytes();
    carry(() -> {
      CompletableFuture<?> unused = network
          .askAsOperator(server, request)
          .thenAccept(answer -> carry(() -> handler.accept(ClientResponse.fromBytes(answer))));
    });
  }

  private void carry(Runnable delivery) {
    time.at(time.now() + LATENCY_NANOS, delivery);
  }

  private final class Owner implements ClientSession.Owner<Call> {
    @Override
    public void open() {
      long mark = random.nextLong();
      ask(new ClientRequest.OpenSession(mark), Fields.NONE, Episode.TIMEOUT, response -> {
        if (response.outcome() != Outcome.DONE) {
          throw new IllegalStateException("the idle cluster opens no session: " + response);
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
    private String reason = "no server has answered";

    Call(Bytes bytes, long deadline) {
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
        ask(command.action(), command.fields(), deadline - time.now(), this::onAnswer);
        session.sendWaiting();
      }
    }

    private void onAnswer(ClientResponse response) {
      if (future.isDone()) {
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

    private void retry(ClientResponse response, int firstMillis, int maxMillis) {
      reason = response.content().toUtf8();
      if (session.onRetry(this, response)) {
        int longest = Math.min(maxMillis, firstMillis << Math.min(command.countPause() - 1, 10));
        time.at(
            time.now() + TimeUnit.MILLISECONDS.toNanos(random.nextInt(longest / 2, longest)),
            this::send);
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
