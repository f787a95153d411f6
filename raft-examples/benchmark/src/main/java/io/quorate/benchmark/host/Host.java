// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import io.quorate.examples.bench.ClosedLoop;
import io.quorate.examples.bench.LoadResult;
import io.quorate.examples.bench.RequestKind;
import io.quorate.examples.bench.Workload;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A measured process. It answers each line of its standard input with one line, and ends with that
 * input, so it does not outlive the benchmark.
 */
public final class Host {
  /** The answer to {@code state}. */
  public enum State {
    NOT_READY,
    READY,
    TAKES_LOAD
  }

  private final List<Target> targets = new ArrayList<>();

  private Host(HostSettings settings) throws Exception {
    for (int server : settings.servers()) {
      targets.add(
          switch (settings.library()) {
            case QUORATE -> new QuorateServer(settings, server);
            case JGROUPS_RAFT -> new JGroupsServer(settings, server);
            case SOFA_JRAFT -> new JRaftServer(settings, server);
          });
    }
    if (targets.isEmpty()) {
      targets.add(
          settings.scenario().isReading()
              ? new QuorateReader(settings)
              : new QuorateClients(settings));
    }
  }

  /** Takes the arguments that {@link HostSettings#toArguments} returns. */
  public static void main(String[] arguments) {
    PrintStream answers = System.out;
    System.setOut(System.err); // Libraries print there too.
    try {
      Host host = new Host(HostSettings.parse(arguments));
      answers.println("started");
      BufferedReader requests =
          new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
      for (String line = requests.readLine(); line != null; line = requests.readLine()) {
        answers.println(host.answer(line.split(" ", 2)));
      }
      System.exit(0);
    } catch (Throwable e) {
      e.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
  }

  private String answer(String[] request) throws InterruptedException {
    return switch (request[0]) {
      case "state" -> state().name();
      case "usage" ->
        HostUsage.ofThisProcess(targets.stream().mapToLong(Target::snapshots).sum())
            .toLine();
      case "prepare" -> {
        targets.forEach(target -> target.prepare(Load.parse(request[1])));
        yield "prepared";
      }
      case "run" -> {
        String[] words = request[1].split(" ", 3);
        yield run(Duration.parse(words[0]), Duration.parse(words[1]), Load.parse(words[2]));
      }
      default -> throw new IllegalArgumentException("unknown request " + request[0]);
    };
  }

  private State state() {
    if (!targets.stream().allMatch(Target::isReady)) {
      return State.NOT_READY;
    }
    return targets.stream().anyMatch(Target::takesLoad) ? State.TAKES_LOAD : State.READY;
  }

  /** Returns the number of all successful requests, and the result without the lead-in. */
  private String run(Duration leadIn, Duration duration, Load load) throws InterruptedException {
    // If the leader has just changed, the requests fail and the result says so.
    Target target = targets.stream().filter(Target::takesLoad).findFirst().orElse(targets.get(0));
    if (load.kind() != Load.Kind.IN_FLIGHT) {
      long before =
          leadIn.isZero() ? 0 : OpenLoop.run(target, load, leadIn).latencies().getTotalCount();
      LoadResult result = OpenLoop.run(target, load, duration);
      return (before + result.latencies().getTotalCount()) + " " + result.toLine();
    }
    ClosedLoop loop = new ClosedLoop(
        target::send,
        new Workload(RequestKind.WRITE, load.amount(), load.commandBytes(), leadIn, duration));
    loop.warmUp();
    loop.measure();
    LoadResult result = loop.finish();
    return loop.succeeded() + " " + result.toLine();
  }
}
