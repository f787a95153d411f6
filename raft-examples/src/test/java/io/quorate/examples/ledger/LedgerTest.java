// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.examples.CodeBlocks;
import io.quorate.examples.ledger.Ledger.Balance;
import io.quorate.examples.ledger.Ledger.Hold;
import io.quorate.examples.ledger.Ledger.Moved;
import io.quorate.examples.ledger.Ledger.Open;
import io.quorate.examples.ledger.Ledger.Transfer;
import io.quorate.json.BlockingCaller;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedStateMachine;
import io.quorate.json.TypedTests;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.testing.Simulation;
import io.quorate.testing.Workload;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The code of the guide. {@code -Dledger.seeds=100} runs a longer simulation. */
class LedgerTest {
  static final String GUIDE = "docs/use/typed-commands.md";
  static final String EXAMPLE = "src/main/java/io/quorate/examples/ledger/";
  static final String SOURCES = "src/test/java/io/quorate/examples/ledger/";

  @Test
  void aHoldExpires() {
    try (var cluster = TypedTests.start(3, 42, Ledger.SERVICE)) {
      BlockingCaller<Ledger> bank = TypedTests.caller(cluster).blocking();
      bank.call(new Open("ann", 100));
      bank.call(new Open("bob", 0));
      bank.call(new Hold("ann", 80, Duration.ofDays(30)));
      var transfer = new Transfer("ann", "bob", 70);
      assertThatThrownBy(() -> bank.call(transfer)).hasMessage("not enough money");

      cluster.skip(Duration.ofDays(31));
      assertThat(bank.callOnce("order-1", transfer)).isEqualTo(new Moved(30, 70));
      assertThat(bank.query(new Balance("bob"))).isEqualTo(70);
      assertThat(cluster.checkStateMachine()).isEmpty();
    }
  }

  @Test
  void theFormatIsThatOfTheLastRelease() {
    TypedTests.checkFormat(Ledger.SERVICE, Path.of("src/test/resources/ledger.format"));
  }

  @Test
  void theSecondReleaseIsSafe(@TempDir Path directory) throws Exception {
    TypedTests.checkFormat(
        LedgerRelease.second(directory).service(), Path.of("src/test/resources/ledger.format"));
  }

  @Test
  void anIndexSurvivesARestore() {
    var service = Staff.service(new Staff.Settings(10));
    try (var cluster = TypedTests.start(1, 42, service)) {
      NodeId id = cluster.leader();
      cluster.propose(new Staff.Hire(new Staff.Person("ann", "sales")));
      cluster.await(cluster.node(id).snapshot());
      cluster.crash(id);
      cluster.restart(id);
      cluster.propose(new Staff.Hire(new Staff.Person("bob", "sales")));
      var staff = TypedTests.caller(cluster);
      assertThat(staff.query(new Staff.Team("sales")).join()).containsExactly("ann", "bob");
      assertThat(cluster.checkStateMachine()).isEmpty();
    }
  }

  private record Customers()
      implements Workload<TypedCommand<Ledger, ?>, Bytes, TypedStateMachine<Ledger>> {
    @Override
    public TypedStateMachine<Ledger> stateMachine() {
      return Ledger.SERVICE.newStateMachine();
    }

    @Override
    public Codec<TypedCommand<Ledger, ?>> codec() {
      return Ledger.SERVICE.commandCodec();
    }

    @Override
    public TypedCommand<Ledger, ?> command(RandomGenerator random, long number) {
      String account = "a" + random.nextInt(4);
      long cents = random.nextLong(60);
      return switch (random.nextInt(4)) {
        case 0 -> new Open(account, 100);
        case 1 -> new Hold(account, cents, Duration.ofMillis(random.nextLong(2000)));
        default -> new Transfer(account, "a" + random.nextInt(4), cents);
      };
    }
  }

  @Test
  void theSimulationFindsNothing() {
    var report =
        Simulation.of(new Customers()).seeds(1, Long.getLong("ledger.seeds", 3)).run();
    System.out.println(report);
    report.requireNoFailures();
  }

  @Test
  void theGuideShowsThisCode() throws IOException {
    StringBuilder code = new StringBuilder();
    for (String name : List.of(
        EXAMPLE + "Ledger",
        EXAMPLE + "LedgerServer",
        SOURCES + "Staff",
        SOURCES + "LedgerTest",
        SOURCES + "LedgerUpgradeTest")) {
      code.append(CodeBlocks.codeOf(name + ".java").replaceAll("@Override|@Nullable", ""));
    }
    assertThat(CodeBlocks.shownBy(GUIDE))
        .filteredOn(block -> !block.contains("@Since")) // LedgerRelease compiles that one.
        .hasSizeGreaterThan(3)
        .allSatisfy(
            block -> assertThat(code).containsIgnoringWhitespaces(block.replaceFirst("}\n$", "")));
  }
}
