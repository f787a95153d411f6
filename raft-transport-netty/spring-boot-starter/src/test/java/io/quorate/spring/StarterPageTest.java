// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.fixtures.Frozen;
import io.quorate.json.RefusedException;
import io.quorate.spring.Warehouse.Change;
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
    for (String name : List.of("Warehouse", "WarehouseConfiguration", "WarehouseController")) {
      String source = Files.readString(Path.of("src/test/java/io/quorate/spring", name + ".java"));
      String code = source.substring(source.indexOf("*/\n") + 3);
      assertThat(page()).contains(code.replaceAll(" *@Override\n", ""));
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
    var application = applications.start(
        List.of(WarehouseConfiguration.class, WarehouseController.class), "quorate.keys.keep=1h");
    WarehouseController shop = application.getBean(WarehouseController.class);
    assertThat(shop.change("a", new Change("tea", 3))).isEqualTo(3);
    assertThat(shop.change("b", new Change("tea", -2))).isOne();
    assertThat(shop.change("b", new Change("tea", -2))).isOne();
    assertThatThrownBy(() -> shop.change("c", new Change("tea", -2)))
        .isInstanceOf(RefusedException.class);
    assertThatThrownBy(() -> shop.change("d", new Change(null, 1)))
        .hasMessageContaining("the item is missing");
    assertThat(shop.units("tea")).isOne();
  }

  @Test
  @Tag("slow")
  void aJsonStateMachineGetsANode() {
    var application = applications.start(List.of(Stock.class), "quorate.keys.keep=1h");
    @SuppressWarnings("unchecked") // The starter gives the bean these type arguments.
    RaftNode<Stock.Command, Boolean> node = application.getBean(RaftNode.class);
    Stock stock = application.getBean(Stock.class);
    assertThat(node.proposeOnce("a", new Stock.Deliver("tea", 3)).join().result())
        .isTrue();
    assertThat(node.proposeOnce("b", new Stock.Sell("tea", 2)).join().result()).isTrue();
    assertThat(node.proposeOnce("b", new Stock.Sell("tea", 2)).join().result()).isTrue();
    assertThat(node.proposeOnce("c", new Stock.Sell("tea", 2)).join().result()).isFalse();
    assertThat(node.read(() -> stock.units("tea")).join()).isOne();
    assertThat(node.read(stock::digest).join()).isNotEqualTo(StateMachine.NO_DIGEST);
  }
}
