// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.quorate.Codec;
import io.quorate.testing.DurableWorkload;
import io.quorate.testing.Simulation;
import io.quorate.testing.contract.DurableStateContract;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The module under the test tools, with times, random numbers, violations and failures. */
class ContractTest {
  private static final class Rows implements DurableWorkload<String, String, Scripts> {
    @Override
    public Scripts open(Path directory) throws IOException {
      return new Scripts(directory);
    }

    @Override
    public Codec<String> codec() {
      return Codec.utf8();
    }

    @Override
    public String command(RandomGenerator random, long number) {
      return """
          CREATE TABLE IF NOT EXISTS t (id INTEGER PRIMARY KEY AUTOINCREMENT, k UNIQUE, r DEFAULT (random()), at DEFAULT (time('subsec')))
          REPLACE INTO t (k) VALUES (%d) RETURNING *
          """.formatted(random.nextInt(4))
          + switch (random.nextInt(20)) {
            case 0 -> "COMMIT";
            case 1, 2, 3 -> "UPDATE t SET k = 0";
            case 4 -> "CREATE INDEX IF NOT EXISTS i ON t (r)";
            case 5 -> "DROP INDEX IF EXISTS i";
            default -> "SELECT total_changes()";
          };
    }

    @Override
    public Object digest(Scripts db) {
      return List.of(db.read(Scripts::dump), db.digest());
    }
  }

  @TestFactory
  Stream<DynamicTest> contract() {
    return DurableStateContract.checks(new Rows()).stream()
        .map(check -> dynamicTest(check.name(), check.body()::run));
  }

  /** {@code -Dseeds=100} runs more, and {@code -Dfirst} sets the first one. */
  @Test
  @Tag("thorough")
  void simulation() {
    long first = Long.getLong("first", 1);
    Simulation.of(new Rows())
        .nodes(3)
        .seeds(first, first - 1 + Long.getLong("seeds", 3))
        .run()
        .requireNoFailures();
  }
}
