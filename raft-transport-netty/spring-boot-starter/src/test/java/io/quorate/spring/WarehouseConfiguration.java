// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.json.TypedService;
import io.quorate.json.TypedStateMachine;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The bean of docs/use/spring-boot.md. */
@Configuration
class WarehouseConfiguration {
  @Bean
  TypedStateMachine<Warehouse> warehouse() {
    return TypedService.of(Warehouse::new, Warehouse.Command.class, Warehouse.Query.class)
        .newStateMachine();
  }
}
