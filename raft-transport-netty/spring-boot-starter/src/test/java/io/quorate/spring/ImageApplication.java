// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.RaftNode;
import io.quorate.spring.Applications.Adder;
import io.quorate.spring.Applications.Command;
import io.quorate.spring.Applications.Sum;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.aot.AotDetector;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Bean;

/** The application of {@link ImageBuildTest}. Boot finds no generated code for a nested class. */
@ImportAutoConfiguration(QuorateAutoConfiguration.class)
public class ImageApplication {
  @Bean
  Adder adder() {
    return new Adder();
  }

  @Bean
  BeansTest.Ticker ticker() {
    return new BeansTest.Ticker();
  }

  @Bean
  String user(RaftNode<Command, Sum> node) {
    System.out.println("generated code: " + AotDetector.useGeneratedArtifacts());
    return node.id().value();
  }

  public static void main(String[] arguments) {
    SpringApplication application = new SpringApplication(ImageApplication.class);
    application.setEnvironment(Applications.environment(Map.of()));
    application.run(Stream.concat(
            Stream.of(arguments),
            Stream.of(
                "--spring.main.web-application-type=none",
                "--spring.main.banner-mode=off",
                "--logging.level.root=error"))
        .toArray(String[]::new));
  }
}
