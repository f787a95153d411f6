// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.json.BlockingCaller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

/** The controller of docs/use/spring-boot.md. */
@RestController
record WarehouseController(BlockingCaller<Warehouse> warehouse) {
  @PostMapping("/changes")
  long change(@RequestHeader("Idempotency-Key") String key, @RequestBody Warehouse.Change change) {
    return warehouse.callOnce(key, change);
  }

  @GetMapping("/units/{item}")
  long units(@PathVariable("item") String item) {
    return warehouse.query(new Warehouse.Units(item));
  }
}
