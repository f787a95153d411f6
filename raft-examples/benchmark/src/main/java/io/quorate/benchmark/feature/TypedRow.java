// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import io.quorate.benchmark.engine.ChildJvm;
import io.quorate.benchmark.feature.Rounds.Turn;
import io.quorate.benchmark.results.Metric;
import io.quorate.json.Caller;
import java.io.Serializable;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

/** Typed commands and queries, beside binary ones of the same size. */
final class TypedRow {
  private static final int CALLERS = 16;

  /** The large values share so few keys that the state stays small. */
  private static final int LARGE_VALUES = 100;

  private static final int KEYS_OF_FILL = 10_000;
  private static final int TEXTS_OF_LINE = 4;
  private static final int TEXT_BYTES = 10;

  private enum Method {
    CALL,
    CALL_ONCE,
    QUERY
  }

  private record Input(Inputs set, boolean isOrder, int bytes, int keys) implements Serializable {
    Catalog.Value value() {
      if (!isOrder) {
        return new Catalog.Text(set.text(bytes));
      }
      List<String> line = Collections.nCopies(TEXTS_OF_LINE, set.text(TEXT_BYTES));
      int lines = Math.max(1, bytes / (TEXTS_OF_LINE * (TEXT_BYTES + "\"\",".length()) + 2));
      return new Catalog.Order(
          Instant.now(), new BigDecimal("19.90"), Collections.nCopies(lines, line));
    }

    /** Returns the number of keys that one command of the fill stores from this one on. */
    int countFrom(int key) {
      return Math.min(KEYS_OF_FILL, keys - key);
    }

    String title() {
      return (isOrder ? "order of " : "text of ") + bytes + " B among " + keys;
    }
  }

  private TypedRow() {}

  static void run(Setup setup) throws Exception {
    List<QuorateCluster> clusters = setup.startQuorate(Access.BINARY + 1);
    List<ChildJvm<SpringServer>> spring = SpringServer.startCluster(setup.processes());
    Inputs set = setup.inputs();
    int small = set.valueBytes.get(0);
    int large = set.valueBytes.get(1);
    for (Input input : List.of(
        new Input(set, false, small, set.objects.get(0)),
        new Input(set, true, small, set.objects.get(0)),
        new Input(set, false, large, LARGE_VALUES),
        new Input(set, true, large, LARGE_VALUES),
        new Input(set, false, small, set.objects.get(1)))) {
      clusters.forEach(cluster -> cluster.leader().call(access -> fill(access, input)));
      spring.get(0).call(server -> fill(server.catalog(), input));
      for (Method method : Method.values()) {
        Map<String, Turn> turns = Setup.turnsOf(
            clusters, (access, slice) -> typed(access.catalog(), method, input, slice));
        for (int server = 0; server < 2; server++) {
          ChildJvm<SpringServer> jvm = spring.get(server);
          turns.put(
              server == 0 ? "Spring" : "Spring on a follower",
              slice -> jvm.call(beans -> typed(beans.catalog(), method, input, slice)));
        }
        Setup.turnsOf(
                clusters.subList(0, 1),
                (access, slice) -> Callers.measure(CALLERS, slice, binary(access, method, input)))
            .forEach((name, turn) -> turns.put("binary " + name, turn));
        setup.rounds().compare(FeaturesMain.titleOf(method) + ": " + input.title(), turns);
      }
    }
  }

  private static boolean fill(Access access, Input input) {
    for (int key = 0; key < input.keys; key += KEYS_OF_FILL) {
      access
          .put(null, BinaryCatalog.put(key, input.countFrom(key), new byte[input.bytes]))
          .join();
    }
    return fill(access.catalog(), input);
  }

  private static boolean fill(Caller<Catalog> catalog, Input input) {
    for (int key = 0; key < input.keys; key += KEYS_OF_FILL) {
      catalog.call(new Catalog.Put(key, input.countFrom(key), input.value())).join();
    }
    return true;
  }

  private static Map<Metric, Double> typed(
      Caller<Catalog> catalog, Method method, Input input, Duration slice) throws Exception {
    Catalog.Value value = input.value();
    return Callers.measure(CALLERS, slice, caller -> {
      int key = Callers.any(input.keys);
      CompletableFuture<?> result = switch (method) {
        case CALL -> catalog.call(new Catalog.Put(key, 1, value));
        case CALL_ONCE -> catalog.callOnce(newKey(), new Catalog.Put(key, 1, value));
        case QUERY -> catalog.query(new Catalog.Get(key));
      };
      result.join();
    });
  }

  private static Callers.Request binary(Access access, Method method, Input input) {
    byte[] value = new byte[input.bytes];
    return caller -> {
      int key = Callers.any(input.keys);
      CompletableFuture<?> result = switch (method) {
        case CALL -> access.put(null, BinaryCatalog.put(key, 1, value));
        case CALL_ONCE -> access.put(newKey(), BinaryCatalog.put(key, 1, value));
        case QUERY -> access.get(key);
      };
      result.join();
    };
  }

  private static String newKey() {
    return Long.toHexString(ThreadLocalRandom.current().nextLong());
  }
}
