// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.RaftServer;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.web.servlet.HandlerExceptionResolver;

/**
 * The beans of the starter: a {@link RaftServer}, the {@link Structures}, and a
 * {@link io.quorate.RaftNode} if the application has a {@link io.quorate.StateMachine} bean. A bean
 * of the application replaces each of them.
 *
 * <p>They start with the beans, also under lazy initialization, because other servers need their
 * votes. Spring closes them after the web server has drained, and after the beans that use them. A
 * leader then transfers its leadership.
 */
@AutoConfiguration(before = ApplicationAvailabilityAutoConfiguration.class)
@ConditionalOnProperty(name = StarterSettings.ENABLED, matchIfMissing = true)
@Import({
  ActuatorConfiguration.Boot3Health.class,
  ActuatorConfiguration.Boot4Health.class,
  ActuatorConfiguration.Meters.class,
  QuorateAutoConfiguration.WebMvc.class
})
public final class QuorateAutoConfiguration {
  /** The group of the application's state machine. It fits the data of a single node. */
  public static final long APPLICATION_GROUP = 0;

  /** The group of the {@link Structures}. */
  public static final long STRUCTURES_GROUP = 1;

  private static final Logger LOG = LoggerFactory.getLogger(QuorateAutoConfiguration.class);

  QuorateAutoConfiguration() {}

  @Bean
  static NodeRegistrar quorateNodeRegistrar() {
    return new NodeRegistrar();
  }

  @Bean
  static LeaderOnlyPostProcessor quorateLeaderOnly(BeanFactory beans) {
    return new LeaderOnlyPostProcessor(beans);
  }

  @Bean
  StarterSettings quorateSettings(Environment environment) {
    return new StarterSettings(environment);
  }

  @Bean
  TemporaryDirectory quorateTemporaryDirectory() {
    return new TemporaryDirectory();
  }

  @Bean
  @Lazy(false)
  @ConditionalOnMissingBean
  RaftServer raftServer(
      StarterSettings settings, TemporaryDirectory temporary, ObjectProvider<SslBundles> bundles)
      throws IOException {
    Map<String, String> further = Map.of();
    if (settings.isDevelopment()) {
      further = development(temporary.path().resolve("data"));
    } else if (settings.bundle.isPresent()) {
      further = BundleFile.follow(bundles.getObject(), settings.bundle.get(), temporary.path());
    }
    return settings.ofServer(further).applyTo(RaftServer.builder()).start();
  }

  /** Each context has its own port and directory, because tests keep several of them running. */
  private static Map<String, String> development(Path data) {
    String address = LoopbackPorts.reserveAddress();
    LOG.warn(
        "Quorate runs a single server for development on {}. Its data in {} are deleted when the"
            + " application stops. For a cluster, set {}.",
        address,
        data,
        String.join(", ", StarterSettings.REQUIRED));
    return Map.of(
        "id", "local",
        "cluster", "development",
        "seeds", "local=" + address,
        "dataDirectory", data.toString(),
        "electionTimeout", "200ms");
  }

  @Bean
  @Lazy(false)
  @ConditionalOnMissingBean
  @ConditionalOnProperty(name = StarterSettings.STRUCTURES, matchIfMissing = true)
  Structures quorateStructures(RaftServer server, StarterSettings settings) throws IOException {
    Structures.Builder structures = Structures.builder();
    settings.lease.ifPresent(structures::lease);
    return structures.start(server, STRUCTURES_GROUP);
  }

  @Bean
  @ConditionalOnMissingBean(ApplicationAvailability.class)
  @ConditionalOnProperty(name = StarterSettings.PROBES, matchIfMissing = true)
  ServerAvailability applicationAvailability(RaftServer server) {
    return new ServerAvailability(server);
  }

  @ConditionalOnClass(HandlerExceptionResolver.class)
  static final class WebMvc {
    @Bean
    HttpStatusResolver quorateHttpStatusResolver() {
      return new HttpStatusResolver();
    }
  }
}
