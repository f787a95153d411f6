// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.RefusalReason;
import io.quorate.transport.netty.cluster.OtherClusters;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.DialFailure;
import io.quorate.transport.netty.connection.RefusalFrames;
import io.quorate.transport.netty.connection.RefusedException;
import io.quorate.transport.netty.proto.Challenge;
import io.quorate.transport.netty.proto.Hello;
import io.quorate.transport.netty.proto.Proof;
import io.quorate.transport.netty.proto.Refusal;
import io.quorate.transport.netty.proto.Welcome;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The questions to one seed for the clusters of its groups, whose answers go to
 * {@link OtherClusters}. A question is a handshake that ends with the challenge. The groups take
 * turns, so that thousands of them need one connection at a time. Confined to the event loop.
 */
@NullMarked
public final class SeedQuestions implements CallingEnd, Dialer.Attempt {
  /** Time of a round of questions, and of five attempts to connect. */
  private static final long ROUND_MILLIS = 1_000;

  private static final long MIN_PAUSE_MILLIS = 100;

  private final LocalEnd local;
  private final OtherClusters others;
  private final Dialer dialer;
  private final NodeId seed;
  private final NodeAddress address;
  private final SequencedSet<GroupId> groups = new LinkedHashSet<>();
  private final List<Challenge> answers = new ArrayList<>();
  private GroupId asked = GroupId.FIRST;
  private State state = State.PAUSING;
  private @Nullable Future<?> timer;

  /** Number of groups at the head of the queue that are asked without a pause. */
  private int urgent;

  private enum State {
    PAUSING,
    DIALLING,
    /** No connection within a round. The attempt goes on, but no group waits for it. */
    OVERDUE,
    CONNECTED,
    /** The seed has sent a challenge or a refusal, which says nothing about other groups. */
    ANSWERED
  }

  public SeedQuestions(LocalEnd local, Dialer dialer, NodeId seed, NodeAddress address) {
    this.local = local;
    this.others = local.clusters().others();
    this.dialer = dialer;
    this.seed = seed;
    this.address = address;
  }

  /** Asks about a group now, and then as long as {@link OtherClusters#asksSeeds} holds. */
  public void add(GroupId group) {
    groups.addFirst(group);
    urgent++;
    if (state == State.PAUSING) {
      askNext();
    } else if (state == State.OVERDUE) {
      others.onAnswers(group, seed, List.of());
    }
  }

  private void askNext() {
    while (!groups.isEmpty() && !others.asksSeeds(groups.getFirst())) {
      groups.removeFirst();
    }
    if (!groups.isEmpty() && !dialer.isClosing()) {
      asked = groups.getFirst();
      groups.addLast(asked);
      urgent = Math.max(0, urgent - 1);
      answers.clear();
      state = State.DIALLING;
      after(ROUND_MILLIS, () -> {
        if (state == State.DIALLING) {
          state = State.OVERDUE;
          onAbsent();
        }
      });
      dialer.dial(address, this, this);
    }
  }

  private void onAbsent() {
    urgent = 0;
    groups.forEach(group -> others.onAnswers(group, seed, List.of()));
  }

  private void after(long millis, Runnable task) {
    if (timer != null) {
      timer.cancel(false);
    }
    timer = dialer.isClosing() ? null : dialer.loop().schedule(task, millis, TimeUnit.MILLISECONDS);
  }

  @Override
  public Hello hello(SocketAddress end) {
    state = state == State.ANSWERED ? state : State.CONNECTED;
    return Handshake.trialHello(local.settings().clusterId(), local.self(), seed, asked.value());
  }

  @Override
  public Proof answer(Hello hello, Challenge challenge) throws RefusedException {
    state = State.ANSWERED;
    if (challenge.getNodeId().equals(seed.value())) {
      answers.add(challenge);
    }
    throw new RefusedException(RefusalReason.NUMBER_MISSING, "the caller only compares clusters");
  }

  @Override
  public void onRefusal(Refusal refusal, Connection connection) {
    state = State.ANSWERED;
    if (RefusalFrames.reasonOf(refusal) == RefusalReason.NUMBER_MISSING) {
      answers.add(Challenge.getDefaultInstance()); // The seed has no data of the group.
    }
  }

  @Override
  public boolean demandsChallenge() {
    return true;
  }

  @Override
  public void check(Welcome welcome) {}

  @Override
  public void established(Connection connection) {
    throw new IllegalStateException("a question answers no challenge");
  }

  @Override
  public void failed(DialFailure why) {
    long pause = ROUND_MILLIS;
    if (state == State.ANSWERED) {
      urgent = others.onAnswers(asked, seed, answers) ? groups.size() : urgent;
      pause = urgent > 0 ? 0 : Math.max(MIN_PAUSE_MILLIS, ROUND_MILLIS / groups.size());
    } else {
      onAbsent();
    }
    state = State.PAUSING;
    after(pause, this::askNext);
  }
}
