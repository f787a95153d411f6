// SPDX-License-Identifier: Apache-2.0
package io.quorate.micrometer;

import static java.util.Objects.requireNonNull;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.quorate.Health;
import io.quorate.RaftMetrics;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.RaftUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Adds the {@linkplain RaftMetrics metrics} and the {@linkplain Health health} of a server to a
 * Micrometer registry:
 *
 * <pre>{@code
 * new RaftMeters(node).bindTo(registry);
 * }</pre>
 *
 * <p>Guide: {@code docs/operate/monitoring.md}.
 *
 * <p>Each meter has the tag {@code node} with the id of the server. If a registry gets several
 * nodes of one server, give each of them a tag that tells them apart, for example
 * {@code Tag.of("group", "7")}. All of them need the tag, because a registry for Prometheus may
 * omit meters whose tags have other keys. For many groups, bind the {@link RaftServer} instead.
 * Then the meters show the sums.
 *
 * <p>The registry reads the metrics only when somebody asks for them.
 */
public final class RaftMeters implements MeterBinder, AutoCloseable {
  private final Supplier<RaftMetrics> source;
  private final Supplier<Health> health;
  private final Supplier<RaftUsage> usage;
  private final Tags tags;
  private final List<BoundMeters> bound = new ArrayList<>();

  /** Creates the meters of a node, with further tags. */
  public RaftMeters(RaftNode<?, ?> node, Tag... tags) {
    this(node::metrics, node::health, node::usage, node.id().value(), tags);
  }

  /** Creates the meters of all nodes of a server together, with further tags. */
  public RaftMeters(RaftServer server, Tag... tags) {
    this(server::metrics, server::health, server::usage, server.id().value(), tags);
  }

  private RaftMeters(
      Supplier<RaftMetrics> source,
      Supplier<Health> health,
      Supplier<RaftUsage> usage,
      String node,
      Tag... tags) {
    this.source = source;
    this.health = health;
    this.usage = usage;
    this.tags = Tags.of("node", node).and(tags);
  }

  /**
   * Adds the meters to a registry.
   *
   * @throws IllegalStateException if the registry contains meters with the same tags. Close the
   *     earlier {@code RaftMeters}, or choose other tags.
   */
  @Override
  public synchronized void bindTo(MeterRegistry registry) {
    if (BoundMeters.exist(requireNonNull(registry, "registry"), tags)) {
      throw new IllegalStateException("the registry already has meters with " + tags
          + ": close the earlier RaftMeters, or give each node a tag that tells the nodes apart");
    }
    bound.add(new BoundMeters(registry, tags, source, health, usage));
  }

  /** Removes the meters from all registries. Call it when you close the node. */
  @Override
  public synchronized void close() {
    bound.forEach(BoundMeters::remove);
    bound.clear();
  }
}
