// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import io.quorate.message.Message;
import io.quorate.model.NodeId;
import io.quorate.testing.simulation.gray.Episode.Probe;
import io.quorate.testing.simulation.gray.Episode.Request;
import io.quorate.testing.simulation.network.SimulatedNetwork;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Plays a plan, and records what callers and operators see. */
final class GrayRun implements SimulatedNetwork.Observer {
  /** Number of probes of the healthy cluster before and after a fault. */
  private static final int HEALTHY_PROBES = 3;

  private final GrayPlan plan;
  private final Timeline timeline;
  private final GrayCluster cluster;
  private final Callers callers;
  private final List<Episode> episodes = new ArrayList<>();

  private GrayRun(GrayPlan plan, Timeline timeline) {
    this.plan = plan;
    this.timeline = timeline;
    this.cluster = new GrayCluster(plan, this);
    this.callers = new Callers(cluster, plan.load(), plan.calls());
  }

  static List<Episode> play(GrayPlan plan, Timeline timeline) {
    GrayRun run = new GrayRun(plan, timeline);
    SafeLogger.redirect(line -> timeline.add(run.now(), line), run::playAll);
    return run.episodes;
  }

  private void playAll() {
    try (cluster) {
      cluster.start();
      while (episodes.size() < plan.episodes()) {
        episodes.add(playEpisode());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Episode playEpisode() throws IOException {
    if (!episodes.isEmpty() && plan.fault().kind() == GrayFault.Kind.LATE_LINK) {
      cluster.runFor(plan.fault().nanos()); // A server that still gets old messages cannot lead.
    }
    cluster.placeLeaders();
    for (int i = 0; i < HEALTHY_PROBES; i++) {
      callers.runAfter(cluster.probe());
    }
    GrayFault fault = plan.fault();
    long begin = now();
    long end = begin + TimeUnit.SECONDS.toNanos(plan.seconds());
    List<NodeId> sick = cluster.plant(fault, end);
    timeline.add(begin, "*** " + fault + " begins on " + sick);
    List<Probe> probes = new ArrayList<>(List.of(cluster.probe()));
    if (fault.kind() == GrayFault.Kind.LOSSY_LINK) {
      callers.propose(probes.get(0), (int) fault.amount());
    }
    while (now() < end) {
      callers.runAfter(probes.getLast());
      probes.add(cluster.probe());
    }
    cluster.heal();
    timeline.add(end, "*** the fault and the requests end");
    List<Request> requests = callers.requestsSince(begin);
    Episode episode = new Episode(plan, sick, requests, probes, recover(requests, probes));
    timeline.add(episode);
    return episode;
  }

  /** Waits until the cluster is at rest, or the time for that is over. */
  private List<Probe> recover(List<Request> requests, List<Probe> during) {
    List<Probe> before = Stream.concat(
            episodes.stream()
                .flatMap(earlier ->
                    Stream.concat(earlier.probes().stream(), earlier.recovery().stream())),
            during.stream())
        .toList();
    // A slow batch that has begun keeps its length, so such a fault ends up to one batch later.
    long rest = plan.fault().kind() == GrayFault.Kind.SLOW_CPU ? plan.fault().nanos() : 0;
    long limit = now() + rest + ReadinessOracles.recoveryNanos(before);
    List<Probe> probes = new ArrayList<>();
    long restlessAt = now();
    while (now() < limit && now() - restlessAt < HEALTHY_PROBES * Episode.PROBE_INTERVAL) {
      cluster.runFor(Episode.PROBE_INTERVAL);
      Probe probe = cluster.probe();
      probes.add(probe);
      if (!ReadinessOracles.whyNotRecovered(probe, requests).isEmpty()) {
        restlessAt = now();
      }
    }
    return probes;
  }

  @Override
  public void sent(Message message) {
    timeline.add(now(), message);
  }

  private long now() {
    return cluster.time().now();
  }
}
