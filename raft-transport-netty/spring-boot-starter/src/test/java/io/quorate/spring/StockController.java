// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.RaftNode;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

/** The controller of docs/use/spring-boot.md. */
@RestController
record StockController(RaftNode<Stock.Command, Boolean> node, Stock stock) {
  @PostMapping("/deliveries")
  boolean deliver(@RequestHeader("Idempotency-Key") String key, @RequestBody Stock.Deliver body) {
    return node.proposeOnce(key, body).join().result();
  }

  @PostMapping("/sales")
  boolean sell(@RequestHeader("Idempotency-Key") String key, @RequestBody Stock.Sell body) {
    return node.proposeOnce(key, body).join().result();
  }

  @GetMapping("/stock/{item}")
  long units(@PathVariable("item") String item) {
    return node.read(() -> stock.units(item)).join();
  }
}
