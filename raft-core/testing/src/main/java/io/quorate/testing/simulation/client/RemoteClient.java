// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.client;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.OutcomeUnknownException;
import io.quorate.RaftException;
import io.quorate.ReadConsistency;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientRequest.Ask;
import io.quorate.client.ClientRequest.OpenSession;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.ClientSession;
import io.quorate.client.IdentityFields;
import io.quorate.client.ReasonField;
import io.quorate.client.RetriedCommand;
import io.quorate.client.RetryState;
import io.quorate.client.UrgentCommands;
import io.quorate.client.WatchTimeoutField;
import io.quorate.model.Bytes;
import io.quorate.session.KeyedCommand;
import io.quorate.testing.simulation.machine.NumberedCommand;
import io.quorate.testing.simulation.network.SimulatedNetwork;
import io.quorate.testing.simulation.run.Run;
import io.quorate.text.FailureReason;
import io.quorate.wire.Fields;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A remote client in virtual time. It runs the {@link ClientSession} and the {@link RetryState} of
 * {@code RaftClient}, but pauses for random times. It changes its server after a failure, and
 * sometimes without telling its session, as a load balancer would.
 */
public final class RemoteClient<C, R> {
  /** Name of the watch that waits for a command at an index or after it. */
  public static final String WATCH = "applied";

  /** Name of the watch that runs the condition of a resident. */
  public static final String RESIDENT_WATCH = "resident";

  private static final Codec<Long> INDEXES = Codec.int64();

  private final Run run;
  private final OpenRequests requests;
  private final Codec<NumberedCommand<C>> codec;
  private final RemoteResults<R> results;
  private final SplittableRandom random;
  private Route route;

  /** Random number that chooses the server. */
  private int server;

  private final Lane ordinary;

  /** Takes the urgent commands while the other session has a backlog, as in {@code RaftClient}. */
  private final Lane urgent;

  /** The way of an attempt to a server. */
  public interface Route {
    void request(RandomGenerator random, Bytes request, Consumer<@Nullable Bytes> responder);
  }

  /** Random numbers for a route, which chooses its server with {@code nextInt}. */
  private record Choosing(int server, RandomGenerator random) implements RandomGenerator {
    @Override
    public int nextInt(int bound) {
      return Math.floorMod(server, bound);
    }

    @Override
    public long nextLong() {
      return random.nextLong();
    }
  }

  /** Creates the client with this number, which has no session yet. */
  public RemoteClient(
      Run run,
      SimulatedNetwork network,
      OpenRequests requests,
      Codec<NumberedCommand<C>> codec,
      RemoteResults<R> results,
      int number) {
    this.run = run;
    this.route = network::request;
    this.requests = requests;
    this.codec = codec;
    this.results = results;
    this.random = new SplittableRandom(run.settings().seed() * 31 + number);
    this.server = random.nextInt();
    this.ordinary = new Lane();
    this.urgent = new Lane();
  }

  /** Sends all later attempts this way, and not to any server. */
  public void use(Route other) {
    route = other;
  }

  /** Proposes a command. The future ends when the time of a request is over, or earlier. */
  public CompletableFuture<Applied<R>> propose(NumberedCommand<C> command) {
    return propose(codec.encode(command));
  }

  CompletableFuture<Applied<R>> proposeOnce(String key, NumberedCommand<C> command) {
    return propose(KeyedCommand.of(key, codec.encode(command)));
  }

  private CompletableFuture<Applied<R>> propose(Bytes command) {
    boolean isUrgent = UrgentCommands.of(codec).isUrgent(command);
    boolean passes = isUrgent && ordinary.session.isBacklogged();
    ClientSession<Call> session = (passes ? urgent : ordinary).session;
    Call call = new Call(command, session);
    if (isUrgent) {
      call.command.markUrgent();
    }
    run.time().at(call.deadline, () -> call.giveUp("its time is over"));
    session.add(call);
    return call.future;
  }

  /** Returns the condition of {@link #WATCH} for a state with this last command. */
  public static Function<Bytes, Optional<Bytes>> condition(LongSupplier applied) {
    return index -> applied.getAsLong() >= INDEXES.decode(index)
        ? Optional.of(INDEXES.encode(applied.getAsLong()))
        : Optional.empty();
  }

  /** Waits for a command at this index or after it. Returns the last command in that state. */
  CompletableFuture<Optional<Long>> watch(long index, Duration timeout) {
    CompletableFuture<Optional<Long>> future =
        watch(WATCH, INDEXES.encode(index), timeout).thenApply(found -> found.map(INDEXES::decode));
    requests.track("remote watch", future);
    return future;
  }

  /** Waits for the answer of a watch, or until the future is cancelled. */
  public CompletableFuture<Optional<Bytes>> watch(String name, Bytes question, Duration timeout) {
    CompletableFuture<Optional<Bytes>> future = new CompletableFuture<>();
    Ask ask = new Ask(name, new ReadConsistency.Linearizable(), question);
    keepWatching(ask, run.time().now() + timeout.toNanos(), future);
    return future;
  }

  private void keepWatching(Ask ask, long deadline, CompletableFuture<Optional<Bytes>> future) {
    if (run.time().now() >= deadline || future.isDone()) {
      future.complete(Optional.empty());
      return;
    }
    ask(
        ask,
        WatchTimeoutField.fields((int) run.settings().electionMillis() / 2),
        deadline,
        response -> {
          if (response != null && response.outcome() == Outcome.DONE) {
            future.complete(Optional.of(response.content()));
          } else {
            afterPause(() -> keepWatching(ask, deadline, future));
          }
        });
  }

  private final class Lane implements ClientSession.Owner<Call> {
    final ClientSession<Call> session = new ClientSession<>(run.settings().sessionLimits(), this);

    @Override
    public void open() {
      long mark = random.nextLong();
      ask(new OpenSession(mark), Fields.NONE, Long.MAX_VALUE, response -> {
        if (response != null && response.outcome() == Outcome.DONE) {
          session.onOpened(response, mark);
        } else {
          session.onNotOpened(response);
          afterPause(session::openAgain);
        }
      });
    }

    @Override
    public void send(Call call) {
      call.send();
    }

    @Override
    public long now() {
      return run.time().now();
    }

    @Override
    public void giveUp(Call call) {
      call.giveUp("it has no session");
    }
  }

  private void afterPause(Runnable action) {
    run.time().at(run.time().now() + random.nextLong(run.settings().electionNanos() / 4), action);
  }

  /** Sends a request to any server. The handler gets null if no answer arrives in time. */
  private void ask(
      ClientRequest.Action action,
      Fields fields,
      long deadline,
      Consumer<@Nullable ClientResponse> handler) {
    long now = run.time().now();
    long timeout = run.settings().electionNanos();
    long limit = Math.min(deadline - now, random.nextLong(timeout, 4 * timeout));
    long millis = Math.min(TimeUnit.NANOSECONDS.toMillis(limit), ClientRequest.MAX_TIMEOUT_MILLIS);
    ClientRequest request = new ClientRequest(run.group(), Math.max(1, millis), action, fields);
    CompletableFuture<@Nullable ClientResponse> answer = new CompletableFuture<>();
    Consumer<@Nullable ClientResponse> first = response -> {
      if (answer.complete(response)) {
        String outcome = response == null ? "no answer" : response.outcome().toString();
        run.tally().outcome("remote client: " + outcome);
        run.trace().say(run.time().now(), "answer to " + action + ": " + response);
        handler.accept(response);
      }
    };
    run.trace().say(now, "remote client: " + action);
    // The listeners of a resident watch for ever.
    if (!(action instanceof Ask ask && ask.query().equals(RESIDENT_WATCH))) {
      requests.track(action.toString(), answer);
    }
    run.time().at(now + limit, () -> first.accept(null));
    route.request(
        action instanceof ClientRequest.Propose && random.nextInt(8) > 0
            ? new Choosing(server, random)
            : random,
        request.toBytes(),
        bytes -> first.accept(
            bytes == null
                ? ClientResponse.of(Outcome.TRY_AGAIN, "the server is down")
                : ClientResponse.fromBytes(bytes)));
  }

  /** A command that has no outcome yet. */
  private final class Call implements ClientSession.Call {
    final long deadline =
        run.time().now() + TimeUnit.MILLISECONDS.toNanos(run.settings().requestMillis());
    final CompletableFuture<Applied<R>> future = new CompletableFuture<>();
    private final RetryState retries = new RetryState();
    private final RetriedCommand command;
    private final ClientSession<Call> session;
    private boolean isTickPlanned;

    Call(Bytes command, ClientSession<Call> session) {
      this.session = session;
      this.command = new RetriedCommand(command, retries);
    }

    @Override
    public RetriedCommand command() {
      return command;
    }

    @Override
    public boolean isAbandoned() {
      return future.isDone();
    }

    @Override
    public long deadline() {
      return deadline;
    }

    void send() {
      if (!future.isDone() && session.begin(this, server)) {
        retries.onSent();
        Fields fields = command.fields();
        ask(
            command.action(),
            fields.isEmpty() ? IdentityFields.ANY : fields,
            deadline,
            this::onAnswer);
        session.sendWaiting();
      }
    }

    private void retry(@Nullable ClientResponse response) {
      if (session.onRetry(this, response)) {
        server = random.nextInt();
        afterPause(this::send);
      } else if (response != null && ReasonField.in(response) != FailureReason.OTHER) {
        server = response.outcome() == Outcome.TRY_AGAIN ? random.nextInt() : server;
        tickLater();
      }
    }

    /** Lets time pass for the session until this command has ended, which may block its thread. */
    private void tickLater() {
      if (!isTickPlanned && !future.isDone()) {
        isTickPlanned = true;
        afterPause(() -> {
          isTickPlanned = false;
          session.tick();
          tickLater();
        });
      }
    }

    private void onAnswer(@Nullable ClientResponse response) {
      if (future.isDone()) {
        return;
      }
      if (response == null) {
        retries.onLost();
        retry(null);
        return;
      }
      switch (retries.onAnswer(response.outcome())) {
        case SUCCEED -> succeed(response);
        case FAIL, FIND_RESULT -> fail(command.failure(response));
        case RETRY, BACK_OFF -> retry(response);
        case LEAVE_SESSION -> session.onExpired(this);
      }
    }

    private void succeed(ClientResponse response) {
      if (response.outcome() == Outcome.DONE_WITH_NULL) {
        // The index of a command is not known without its result.
        fail(OutcomeUnknownException.ofLostResult(null));
      } else {
        session.onResult(this);
        future.complete(results.in(response));
        end();
      }
    }

    void giveUp(String reason) {
      fail(retries.failureOfWrite(reason));
    }

    private void fail(RaftException failure) {
      if (future.completeExceptionally(failure)) {
        end();
      }
    }

    private void end() {
      session.end(this);
      session.sendWaiting();
    }
  }
}
