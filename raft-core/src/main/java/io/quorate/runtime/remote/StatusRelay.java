// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.remote;

import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.message.Message;
import io.quorate.message.types.ServerMessage.StatusRequest;
import io.quorate.message.types.ServerMessage.StatusResponse;
import io.quorate.model.NodeId;
import io.quorate.runtime.worker.Workers;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import io.quorate.wire.Fields;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the status of other members for a client that reaches only this server, and answers such
 * questions of the others. The pages share a connection with heartbeats, and any client may ask for
 * them, so they are small and few.
 *
 * <p>A follower's own view was rejected, because it lacks the lag and the findings of the others.
 * Only {@code status} uses the pages, because a repair must reach the servers that it counts.
 */
public final class StatusRelay implements Workers.Handler<Runnable> {
  private static final SafeLogger LOG = SafeLogger.limited(StatusRelay.class);

  static final int MAX_OPEN_PER_MEMBER = 8;
  static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final int MAX_GROUPS = 64;

  /** The source of this server's own pages. */
  interface Pages {
    void list(ClientRequest request, int limit, Consumer<ClientResponse> responder);
  }

  private record Open(NodeId member, long deadline, Consumer<ClientResponse> responder) {}

  private final NodeId self;
  private final Workers workers;
  private final Consumer<List<Message>> sender;
  private final Predicate<NodeId> answers;

  /** The sender of each question that waits for a page. A page may wait long for a core. */
  private final List<NodeId> askers = new ArrayList<>();

  /** The questions without an answer, beginning with the oldest. This object guards all state. */
  private final Map<Long, Open> open = new LinkedHashMap<>();

  /** The worker for the timeouts, or null until the first question. */
  private Workers.@Nullable Worker<Runnable> timer;

  private long lastNumber;
  private boolean isClosed;

  /**
   * Creates a relay without questions.
   *
   * @param answers tells whether a server is a member that is known to answer such questions now
   */
  public StatusRelay(
      NodeId self, Workers workers, Consumer<List<Message>> sender, Predicate<NodeId> answers) {
    this.self = self;
    this.workers = workers;
    this.sender = sender;
    this.answers = answers;
  }

  /** Passes a page of another member to the responder, or the reason why there is none. */
  void ask(NodeId member, ClientRequest request, Consumer<ClientResponse> responder) {
    if (!answers.test(member)) {
      responder.accept(failure("does not hear " + member));
      return;
    }
    long number = register(member, responder);
    if (number == 0) {
      responder.accept(failure("cannot ask " + member + " now"));
    } else {
      // The client's fields stay here, because they can have any size.
      var bare = new ClientRequest(
          request.group(), request.timeoutMillis(), request.action(), Fields.NONE);
      sender.accept(List.of(new StatusRequest(self, member, number, bare.toBytes())));
    }
  }

  /** Returns the number of a new question, or 0 if there is no room for it. */
  private synchronized long register(NodeId member, Consumer<ClientResponse> responder) {
    long waiting =
        open.values().stream().filter(each -> each.member.equals(member)).count();
    if (isClosed || waiting >= MAX_OPEN_PER_MEMBER) {
      return 0;
    }
    if (timer == null) {
      // A late answer to an earlier process must not fit a question of this one.
      lastNumber = Math.max(0, workers.clockMillis() << 16);
      timer = workers.worker("clients");
      timer.start(this, (failure, tasks) -> Failures.log(LOG, "cannot relay a status", failure));
    }
    open.put(++lastNumber, new Open(member, workers.nanoTime() + TIMEOUT_NANOS, responder));
    timer.post(() -> {});
    return lastNumber;
  }

  void onResponse(StatusResponse message) {
    try {
      end(message.number(), message.from(), ClientResponse.fromBytes(message.response()));
    } catch (IllegalArgumentException e) {
      drop(message, e);
    }
  }

  void onRequest(StatusRequest message, Pages pages) {
    NodeId from = message.from();
    try {
      ClientRequest request = ClientRequest.fromBytes(message.request());
      if (request.action() instanceof ClientRequest.ListGroupsOf list && admit(from)) {
        pages.list(request, Math.min(list.limit(), MAX_GROUPS), page -> {
          release(from);
          sender.accept(List.of(new StatusResponse(self, from, message.number(), page.toBytes())));
        });
      }
    } catch (IllegalArgumentException e) {
      drop(message, e);
    }
  }

  private void drop(Message message, IllegalArgumentException why) {
    LOG.debug("{}: dropped a relayed status from {}: {}", self, message.from(), why.getMessage());
  }

  private synchronized boolean admit(NodeId asker) {
    return askers.size() < 4 * MAX_OPEN_PER_MEMBER
        && Collections.frequency(askers, asker) < MAX_OPEN_PER_MEMBER
        && askers.add(asker);
  }

  private synchronized void release(NodeId asker) {
    askers.remove(asker);
  }

  private void end(long number, NodeId member, ClientResponse response) {
    Open ended;
    synchronized (this) {
      ended = open.get(number);
      if (ended == null || !ended.member.equals(member)) {
        return;
      }
      open.remove(number);
    }
    ended.responder.accept(response);
  }

  private synchronized Map<Long, Open> openNow() {
    return new LinkedHashMap<>(open);
  }

  @Override
  public long handle(List<Runnable> wakeUps) {
    for (Map.Entry<Long, Open> question : openNow().entrySet()) {
      Open each = question.getValue();
      if (each.deadline - workers.nanoTime() > 0) {
        return each.deadline;
      }
      end(question.getKey(), each.member, failure("has no answer from " + each.member));
    }
    return Long.MAX_VALUE;
  }

  private ClientResponse failure(String what) {
    return ClientResponse.of(ClientResponse.Outcome.TRY_AGAIN, self + " " + what);
  }

  void close() {
    Workers.Worker<Runnable> started;
    synchronized (this) {
      isClosed = true;
      started = timer;
    }
    if (started != null) {
      started.close(Duration.ZERO);
    }
    openNow().forEach((number, each) -> end(number, each.member, failure("is being closed")));
  }
}
