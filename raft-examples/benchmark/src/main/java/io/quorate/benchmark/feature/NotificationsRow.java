// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import io.quorate.Codec;
import io.quorate.benchmark.feature.Rounds.Turn;
import io.quorate.json.Caller;
import io.quorate.structures.ReplicatedMap;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/** The time from a write until all subscribers know of it, beside the watch of etcd. */
final class NotificationsRow {
  private static final Duration WAIT = Duration.ofMinutes(1);

  private enum Kind {
    EVENTS,
    TIMER,
    WATCH,
    CHANGE_FEED,
    MAP_LISTENER
  }

  private NotificationsRow() {}

  static void run(Setup setup) throws Exception {
    List<QuorateCluster> clusters = setup.startQuorate(Access.STRUCTURES + 1);
    Optional<EtcdCluster> etcd = EtcdCluster.start(setup.processes(), setup.rounds());
    for (int subscribers : setup.inputs().subscribers) {
      for (Kind kind : Kind.values()) {
        Map<String, Turn> turns = Setup.turnsOf(
            clusters,
            (access, slice) -> new Fanout(topic(access, kind), subscribers).measure(slice));
        etcd.ifPresent(peer -> turns.put(
            "etcd",
            slice -> peer.client.call(
                client -> new Fanout(client.watch(), subscribers).measure(slice))));
        setup.rounds().compare(FeaturesMain.titleOf(kind) + " x " + subscribers, turns);
      }
    }
  }

  private static Fanout.Topic topic(Access access, Kind kind) {
    Caller<Catalog> catalog = access.catalog();
    LongConsumer publish = version -> catalog.call(new Catalog.Publish(version)).join();
    return switch (kind) {
      case EVENTS -> new Fanout.Topic(publish, seen -> follow(catalog, seen));
      case TIMER ->
        new Fanout.Topic(
            version -> catalog.call(new Catalog.Schedule(version)).join(),
            seen -> follow(catalog, seen));
      case WATCH -> new Fanout.Topic(publish, seen -> watch(catalog, seen));
      case CHANGE_FEED -> {
        long next = catalog.call(new Catalog.Publish(0)).join() + 1;
        yield new Fanout.Topic(publish, seen -> readFeed(access, next, seen));
      }
      case MAP_LISTENER -> {
        ReplicatedMap<Long> map = access.structures().map("versions", Codec.int64());
        map.set("version", 0L);
        yield new Fanout.Topic(
            version -> map.set("version", version),
            seen -> map.addListener(
                "version", state -> seen.accept(Objects.requireNonNull(state.value()))));
      }
    };
  }

  private static AutoCloseable follow(Caller<Catalog> catalog, LongConsumer seen) {
    CompletableFuture<Void> following = catalog.follow(
        new Catalog.VersionAbove(0),
        Catalog.Published.class,
        version -> version.ifPresent(seen::accept),
        event -> seen.accept(event.version()));
    return () -> following.cancel(false);
  }

  private static AutoCloseable watch(Caller<Catalog> catalog, LongConsumer seen) {
    return Fanout.poll(
        0,
        known -> catalog
            .watchUntilPresent(new Catalog.VersionAbove(known), WAIT)
            .thenApply(version -> {
              version.ifPresent(seen::accept);
              return version.orElse(known);
            }));
  }

  private static AutoCloseable readFeed(Access access, long first, LongConsumer seen) {
    return Fanout.poll(
        first,
        next -> access.changes(next).thenApply(changes -> {
          for (var entry : changes.entries()) {
            if (entry.command() instanceof Catalog.Publish publish) {
              seen.accept(publish.version());
            }
          }
          return changes.next();
        }));
  }
}
