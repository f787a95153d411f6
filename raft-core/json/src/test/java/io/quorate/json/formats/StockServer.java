// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftNode;
import io.quorate.fixtures.Steady;
import io.quorate.json.Caller;
import io.quorate.json.RefusedException;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedStateMachine;
import io.quorate.json.formats.Stock.Command;
import io.quorate.json.formats.Stock.Content;
import io.quorate.json.formats.Stock.Deliver;
import io.quorate.json.formats.Stock.Reserve;
import io.quorate.json.formats.Stock.SetPrice;
import io.quorate.json.formats.Stock.Speed;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;

/** The only server of a {@link Stock}. A new one begins with version 1. */
final class StockServer implements AutoCloseable {
  private static final NodeId SELF = NodeId.of("n1");
  private static final Duration CENTURY = Duration.ofDays(36_500);

  final TypedStateMachine<Stock> machine = Stock.SERVICE.newStateMachine();
  final RaftNode<TypedCommand<Stock, ?>, Bytes> node;
  final Caller<Stock> caller;

  StockServer(Path data) throws IOException {
    var builder = machine
        .nodeBuilder()
        .transport(new MemoryNetwork().transport(SELF))
        .dataDirectory(data)
        .config(Steady.ALONE);
    node = (Files.exists(data) ? builder.restart() : builder.bootstrap(List.of(SELF))).start();
    caller = machine.caller(node);
  }

  /** Sends or retries the commands with keys of a round, and returns the results and refusals. */
  List<String> callOnce(int round) {
    String item = "größe \"" + round + "\"";
    List<Command<?>> commands = new ArrayList<>(List.of(
        new Deliver(item, 10, null),
        new Reserve(item, 11, CENTURY, Speed.NORMAL),
        new Reserve(item, 3, CENTURY, Speed.NORMAL)));
    if (round > 1) {
      commands.add(new Deliver(item, 20, "ann"));
      commands.add(new SetPrice(item, new BigDecimal("1.50")));
      commands.add(new Reserve(item, 4, CENTURY, Speed.EXPRESS));
    }
    List<String> outcomes = new ArrayList<>();
    for (Command<?> command : commands) {
      String key = round + "-" + outcomes.size();
      try {
        outcomes.add(key + " " + caller.callOnce(key, command).join());
      } catch (CompletionException e) {
        assertThat(e).hasCauseInstanceOf(RefusedException.class);
        outcomes.add(key + " refused: " + ((RefusedException) e.getCause()).reason());
      }
    }
    return outcomes;
  }

  /** Returns the state, its digest, its next timer and the cluster's version. */
  List<String> content() {
    List<String> lines = new ArrayList<>(caller.query(new Content()).join());
    lines.add("digest " + node.read(machine::digest).join());
    lines.add("timer " + node.read(machine::nextDeadline).join());
    lines.add("version " + node.status().configuration().version());
    return lines;
  }

  @Override
  public void close() {
    node.close();
  }
}
