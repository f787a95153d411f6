// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The command {@code bench all}. */
@Command(
    name = "all",
    description = {
      "Runs all benchmarks with short measurements, which takes about five minutes. It prints the"
          + " command of each, so that you can repeat it alone."
    })
final class AllBenches extends Bench {
  /** The benchmarks with their options. */
  private static final List<String> COMMANDS = List.of(
      "load --size 16,256,4096 --outstanding 1,16,256,2048 --seconds 2",
      "load --requests read,lease-read --outstanding 1,16,256,2048 --seconds 2 --warmup 8",
      "failover --rounds 5",
      "restart --rounds 3",
      "catch-up --commands 500000",
      "snapshot --mebibytes 256 --cuts 0 --quiet 3",
      "groups --seconds 3");

  @Override
  public Integer call() {
    int exitCode = 0;
    for (String command : COMMANDS) {
      print("%nbench %s", command);
      List<String> arguments = new ArrayList<>(List.of(command.split(" ", -1)));
      arguments.addAll(List.of("--dir", directory().toString()));
      int code = new CommandLine(new BenchCommand())
          .setOut(out())
          .setErr(err())
          .execute(arguments.toArray(new String[0]));
      exitCode = Math.max(exitCode, code);
    }
    return exitCode;
  }
}
