// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.formats;

import io.quorate.RaftNode;
import io.quorate.fixtures.Steady;
import io.quorate.json.Caller;
import io.quorate.json.RefusedException;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedStateMachine;
import io.quorate.json.formats.Workshop.Audit;
import io.quorate.json.formats.Workshop.Command;
import io.quorate.json.formats.Workshop.Configure;
import io.quorate.json.formats.Workshop.Content;
import io.quorate.json.formats.Workshop.Deposit;
import io.quorate.json.formats.Workshop.Order;
import io.quorate.json.formats.Workshop.Place;
import io.quorate.json.formats.Workshop.Train;
import io.quorate.json.formats.Workshop.Transfer;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** The only server of a {@link Workshop}. A new one begins with version 1. */
final class WorkshopServer implements AutoCloseable {
  private static final NodeId SELF = NodeId.of("n1");

  final TypedStateMachine<Workshop> machine = Workshop.SERVICE.newStateMachine();
  final RaftNode<TypedCommand<Workshop, ?>, Bytes> node;
  final Caller<Workshop> caller;

  WorkshopServer(Path data) throws IOException {
    var builder = machine
        .nodeBuilder()
        .transport(new MemoryNetwork().transport(SELF))
        .dataDirectory(data)
        .config(Steady.ALONE);
    node = (Files.exists(data) ? builder.restart() : builder.bootstrap(List.of(SELF))).start();
    caller = machine.caller(node);
  }

  /** Sends or retries those commands with keys of a round whose bytes no release may change. */
  List<String> callOnce(int round) {
    String account = "ann-" + round;
    return callOnce(
        "plain-" + round,
        new Deposit(account, 100),
        new Transfer(account, "nobody", 70),
        new Place(new Order("o-" + (9 - round), account, List.of("nail"), 0, false)),
        new Audit());
  }

  private List<String> callOnce(String prefix, Command<?>... commands) {
    List<String> outcomes = new ArrayList<>();
    for (Command<?> command : commands) {
      String key = prefix + "-" + outcomes.size();
      outcomes.add(key + " " + outcomeOf(caller.callOnce(key, command)));
    }
    return outcomes;
  }

  /** Sends or retries the commands with keys that have a hash table or a marked boxed 0. */
  List<String> callOnceWithLooseBytes(int round) {
    return callOnce(
        "loose-" + round,
        new Train(new HashSet<>(List.of("welding", "drilling", "sawing-" + round, "gluing"))),
        new Configure(0, false, List.of(), "", 0, Optional.empty(), 0, false, List.of()));
  }

  /** Sends a command, and returns its result, its refusal or the kind of its failure. */
  String call(Command<?> command) {
    return command + " " + outcomeOf(caller.call(command));
  }

  private static String outcomeOf(CompletableFuture<?> result) {
    try {
      return "gives " + result.join();
    } catch (CompletionException e) {
      return e.getCause() instanceof RefusedException refusal
          ? "is refused: " + refusal.reason()
          : "fails with " + e.getCause().getClass().getSimpleName();
    }
  }

  /** Returns the state, its digest and its next timer. */
  List<String> content() {
    List<String> lines = new ArrayList<>(caller.query(new Content()).join());
    lines.add("digest " + node.read(machine::digest).join());
    lines.add("timer " + node.read(machine::nextDeadline).join());
    return lines;
  }

  @Override
  public void close() {
    node.close();
  }
}
