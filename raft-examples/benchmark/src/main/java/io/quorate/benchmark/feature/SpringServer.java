// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import io.quorate.RaftNode;
import io.quorate.benchmark.engine.ChildJvm;
import io.quorate.json.Caller;
import io.quorate.json.TypedStateMachine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;

/** A Spring Boot application with the {@link Catalog}, and the beans that the starter gives it. */
record SpringServer(RaftNode<?, ?> node, Caller<Catalog> catalog) {
  @EnableAutoConfiguration
  static final class Application {
    @Bean
    TypedStateMachine<Catalog> catalog() {
      return Catalog.SERVICE.newStateMachine();
    }

    @Bean
    SpringServer server(RaftNode<?, ?> node, Caller<Catalog> catalog) {
      return new SpringServer(node, catalog);
    }
  }

  /** Starts three servers, each in its own process. The first one leads. */
  static List<ChildJvm<SpringServer>> startCluster(Processes processes) throws IOException {
    List<String> addresses = QuorateCluster.loopbackAddresses(3);
    List<ChildJvm<SpringServer>> servers = new ArrayList<>();
    for (int server = 0; server < addresses.size(); server++) {
      String[] arguments = {
        "--spring.main.banner-mode=off",
        "--quorate.cluster=" + Access.CLUSTER,
        "--quorate.id=" + Embedded.id(server),
        "--quorate.seeds=" + Embedded.seedsAsText(addresses),
        "--quorate.data-directory=" + processes.newDirectory()
      };
      servers.add(processes.jvm(
          "a Spring application",
          ChildJvm.CLASS_PATH,
          () -> SpringApplication.run(Application.class, arguments).getBean(SpringServer.class)));
    }
    servers.get(0).call(first -> Embedded.lead(first.node));
    return servers;
  }
}
