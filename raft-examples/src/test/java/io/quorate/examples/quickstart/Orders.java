// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.quickstart;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.model.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The state machine around the manual's recipe for a digest. */
final class Orders implements StateMachine<Orders.Order, Integer> {
  static final Codec<Order> CODEC =
      Codec.of(order -> Bytes.utf8(order.line()), bytes -> Order.parse(bytes.toUtf8()));

  enum Side {
    BUY,
    SELL
  }

  record Order(String id, Side side, long units) {
    static Order parse(String line) {
      String[] words = line.split(" ", -1);
      return new Order(words[0], Side.valueOf(words[1]), Long.parseLong(words[2]));
    }

    String line() {
      return id + " " + side + " " + units;
    }
  }

  private final Map<String, Order> orders = new TreeMap<>();
  private long digest = 1; // 0 means "no digest"

  @Override
  public long digest() {
    return digest;
  }

  private static long hash(String id, Order order) {
    long hash = Objects.hash(id, order.side().name(), order.units()); // side is an enum
    return hash * hash; // A plain sum would not notice units that belong to another order.
  }

  @Override
  public Integer apply(Entry<Order> entry) {
    Order order = entry.command();
    String id = order.id();
    Order old = orders.put(id, order);
    digest += hash(id, order) - (old == null ? 0 : hash(id, old));
    return orders.size();
  }

  @Override
  public Capture snapshot() {
    String copy = orders.values().stream().map(Order::line).collect(Collectors.joining("\n"));
    return out -> out.write(copy.getBytes(UTF_8));
  }

  @Override
  public void restore(InputStream in) throws IOException {
    orders.clear();
    new String(in.readAllBytes(), UTF_8)
        .lines()
        .map(Order::parse)
        .forEach(order -> orders.put(order.id(), order));
    digest = 1;
    orders.forEach((id, order) -> digest += hash(id, order));
  }
}
