// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.ledger;

import io.quorate.RaftException;
import io.quorate.examples.Typed;
import io.quorate.examples.ledger.Ledger.Balance;
import io.quorate.examples.ledger.Ledger.Hold;
import io.quorate.examples.ledger.Ledger.Open;
import io.quorate.examples.ledger.Ledger.Transfer;
import io.quorate.json.BlockingCaller;
import io.quorate.json.RefusedException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** A remote client of the ledger, which sends one command or query and prints its result. */
@Command(
    name = "ledger",
    mixinStandardHelpOptions = true,
    scope = ScopeType.INHERIT,
    description = "Moves money in a replicated ledger.")
final class LedgerClient {
  @Option(
      names = "--servers",
      required = true,
      split = ",",
      paramLabel = "<host:port>",
      converter = Typed.Address.class,
      description = "Some of the servers.")
  private List<String> servers;

  public static void main(String[] args) {
    System.exit(Typed.commandLine(new LedgerClient()).execute(args));
  }

  @Command(description = "Opens an account, and prints whether it is new.")
  int open(
      @Parameters(paramLabel = "<account>") String account,
      @Parameters(paramLabel = "<cents>") long cents) {
    return print(bank -> bank.call(new Open(account, cents)));
  }

  @Command(description = "Moves money once for a key, so that you can retry.")
  int transfer(
      @Parameters(paramLabel = "<key>") String key,
      @Parameters(paramLabel = "<from>") String from,
      @Parameters(paramLabel = "<to>") String to,
      @Parameters(paramLabel = "<cents>") long cents) {
    return print(bank -> bank.callOnce(key, new Transfer(from, to, cents)));
  }

  @Command(description = "Holds money for a time such as 30s, and prints when it returns.")
  int hold(
      @Parameters(paramLabel = "<account>") String account,
      @Parameters(paramLabel = "<cents>") long cents,
      @Parameters(paramLabel = "<time>") Duration time) {
    return print(bank -> bank.call(new Hold(account, cents, time)));
  }

  @Command(description = "Prints the cents of an account.")
  int balance(@Parameters(paramLabel = "<account>") String account) {
    return print(bank -> bank.query(new Balance(account)));
  }

  /** Returns the exit code. */
  private int print(Function<BlockingCaller<Ledger>, Object> request) {
    try (var client = Ledger.SERVICE.clientBuilder("ledger").servers(servers).build()) {
      System.out.println(request.apply(Ledger.SERVICE.caller(client).blocking()));
      return 0;
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage());
      return 2;
    } catch (RefusedException e) {
      System.err.println("refused: " + e.reason());
      return 2;
    } catch (RaftException e) {
      System.err.println(e.getMessage());
      return 1;
    }
  }
}
