// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.StateMachine.Capture;
import io.quorate.fixtures.Frozen;
import io.quorate.json.JsonStateMachine;
import io.quorate.spring.FrozenJson.Command;
import io.quorate.spring.FrozenJson.Mode;
import io.quorate.spring.FrozenJson.Put;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;

/** The state machine with which each release has stored its snapshot and its application. */
final class FrozenShop extends JsonStateMachine<FrozenShop.State, Command, FrozenShop.Receipt> {
  static final String MODULE = "raft-transport-netty/spring-boot-starter";

  /** The snapshot after the {@link #COMMANDS}. */
  static final Frozen SNAPSHOT = new Frozen(MODULE, "snapshot.json");

  /** A data directory with a snapshot after the first two {@link #COMMANDS}, and the others. */
  static final Frozen APPLICATION = new Frozen(MODULE, "application.zip");

  static final List<Command> COMMANDS =
      List.of(new Put("pear", "2"), Mode.SAFE, new Put("apple", "10"), new Put("fig", "1"));

  record Receipt(int number, Command command) {}

  /** The usual collections. Never change the fields. */
  static final class State {
    List<Command> history = new ArrayList<>();
    Map<String, Put> byArrival = new LinkedHashMap<>();
    HashMap<String, Long> byHash = new HashMap<>();
    NavigableMap<Long, String> byPrice = new TreeMap<>();
    Set<String> arrived = new LinkedHashSet<>();
    HashSet<String> hashed = new HashSet<>();
    TreeSet<String> sorted = new TreeSet<>();
    ArrayDeque<String> stack = new ArrayDeque<>();
    PriorityQueue<Long> cheapest = new PriorityQueue<>();
    EnumSet<Mode> modes = EnumSet.noneOf(Mode.class);
    EnumMap<Mode, Integer> uses = new EnumMap<>(Mode.class);
    FrozenJson.@Nullable Times times;

    @Nullable
    String unset;
  }

  FrozenShop() {
    super(new State());
  }

  /** Returns a shop that has applied the {@link #COMMANDS}. */
  static FrozenShop filled() {
    FrozenShop shop = new FrozenShop();
    COMMANDS.forEach(command -> shop.apply(new Entry<>(1, 1, command)));
    return shop;
  }

  @Override
  public Receipt apply(Entry<Command> entry) {
    State state = state();
    state.history.add(entry.command());
    if (entry.command() instanceof Put put) {
      long price = Long.parseLong(String.valueOf(put.value()));
      state.byArrival.put(put.key(), put);
      state.byHash.put(put.key(), price);
      state.byPrice.put(price, put.key());
      List.of(state.arrived, state.hashed, state.sorted).forEach(set -> set.add(put.key()));
      state.stack.push(put.key());
      state.cheapest.add(price);
    } else if (entry.command() instanceof Mode mode) {
      state.modes.add(mode);
      state.uses.merge(mode, 1, Integer::sum);
      state.times = FrozenJson.times();
    }
    return new Receipt(state.history.size(), entry.command());
  }

  String json() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (Capture capture = snapshot()) {
      capture.writeTo(out);
    }
    return out.toString(StandardCharsets.UTF_8);
  }

  /** Starts the only server of a cluster, with a shop and the structures. */
  static ConfigurableApplicationContext start(Applications applications, Path data) {
    return applications.start(
        List.of(FrozenShop.class),
        "quorate.id=n1",
        "quorate.cluster=shop",
        "quorate.seeds=n1=" + LoopbackPorts.reserveAddress(),
        "quorate.data-directory=" + data.toString().replace('\\', '/'),
        "quorate.election-timeout=100ms",
        "quorate.request-timeout=50s",
        "quorate.keys.keep=3650d");
  }

  @SuppressWarnings("unchecked")
  static RaftNode<Command, Receipt> node(ConfigurableApplicationContext application) {
    return application.getBean(RaftNode.class);
  }

  long hash() {
    return digestOfState();
  }

  @Override
  public State state() {
    return super.state();
  }
}
