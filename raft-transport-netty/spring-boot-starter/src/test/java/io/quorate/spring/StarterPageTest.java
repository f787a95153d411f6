// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.StateMachine;
import io.quorate.fixtures.Frozen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Compares docs/use/spring-boot.md with the code. */
class StarterPageTest {
  @RegisterExtension
  final Applications applications = new Applications();

  private static String page() throws IOException {
    return Files.readString(Frozen.REPOSITORY.resolve("docs/use/spring-boot.md"));
  }

  @Test
  void showsTheClassesThatRunHere() throws IOException {
    for (String name : List.of("Stock", "StockController")) {
      String source = Files.readString(Path.of("src/test/java/io/quorate/spring", name + ".java"));
      assertThat(page()).contains(source.substring(source.indexOf("\n@")));
    }
  }

  @Test
  void listsEveryProblem() throws IOException {
    for (Problem problem : Problem.values()) {
      assertThat(page()).contains("| " + problem.status + " | `" + problem.type() + "` |");
    }
  }

  @Test
  @Tag("slow")
  void theShopSellsEachUnitOnce() {
    var application =
        applications.start(List.of(Stock.class, StockController.class), "quorate.keys.keep=1h");
    StockController shop = application.getBean(StockController.class);
    assertThat(shop.deliver("a", new Stock.Deliver("tea", 3))).isTrue();
    assertThat(shop.sell("b", new Stock.Sell("tea", 2))).isTrue();
    assertThat(shop.sell("b", new Stock.Sell("tea", 2))).isTrue();
    assertThat(shop.sell("c", new Stock.Sell("tea", 2))).isFalse();
    assertThat(shop.units("tea")).isEqualTo(1);
    assertThat(shop.node().read(shop.stock()::digest).join()).isNotEqualTo(StateMachine.NO_DIGEST);
  }
}
