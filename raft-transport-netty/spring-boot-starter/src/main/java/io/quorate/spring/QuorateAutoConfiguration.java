// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.RaftServer;
import io.quorate.spring.schedule.CronMonitor;
import io.quorate.structures.Structures;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanFactory;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.HandlerMapping;

/**
 * The beans of the starter: a {@link RaftServer}, the {@link Structures}, and a
 * {@link io.quorate.RaftNode} if the application has a {@link io.quorate.StateMachine} bean. A bean
 * of the application replaces each of them. With {@code quorate.client.servers}, the application is
 * a client of other servers, and gets only the structures.
 *
 * <p>They start with the beans, also under lazy initialization, because other servers need their
 * votes. Spring closes them after the web server has drained, after the beans that use them, and
 * after its executors have waited for their tasks. A leader then transfers its leadership.
 */
@AutoConfiguration(before = ApplicationAvailabilityAutoConfiguration.class)
@IfOn(StarterSettings.ENABLED)
@Import({
  ActuatorConfiguration.Indicator.class,
  ActuatorConfiguration.Meters.class,
  ShedLockConfiguration.class,
  QuorateAutoConfiguration.WebMvc.class
})
public final class QuorateAutoConfiguration {
  /** The group of the application's state machine. It fits the data of a single node. */
  public static final long APPLICATION_GROUP = 0;

  /** The group of the {@link Structures}. */
  public static final long STRUCTURES_GROUP = 1;

  private static final Logger LOG = LoggerFactory.getLogger(QuorateAutoConfiguration.class);

  QuorateAutoConfiguration() {}

  /** Boot 3 would start without the health indicator and the members of the error page. */
  static void checkBoot(String version) {
    if (version.startsWith("3.")) {
      throw new SetupException(
          "Quorate's starter cannot run with Spring Boot " + version + ".",
          "Upgrade to Spring Boot 4.");
    }
  }

  @Bean
  static NodeRegistrar quorateNodeRegistrar() {
    checkBoot(SpringBootVersion.getVersion()); // Spring creates this bean before the server.
    return new NodeRegistrar();
  }

  @Bean
  static CreatedBeans quorateCreatedBeans() {
    return new CreatedBeans();
  }

  @Bean
  static LeaderOnlyPostProcessor quorateLeaderOnly(
      ConfigurableListableBeanFactory beans, CreatedBeans created) {
    return new LeaderOnlyPostProcessor(beans, created);
  }

  @Bean
  static ProxyDestruction quorateProxyDestruction(
      ConfigurableListableBeanFactory beans, LeaderOnlyPostProcessor guard) {
    return new ProxyDestruction((AbstractBeanFactory) beans, guard);
  }

  @Bean
  static CronMonitor quorateCronWatch() {
    return new CronMonitor();
  }

  @Bean
  LeaderSchedules quorateLeaderSchedules(
      ApplicationContext context, LeaderOnlyPostProcessor guard, CronMonitor monitor) {
    return new LeaderSchedules(context, guard, monitor);
  }

  @Bean
  static ExecutorsFirst quorateExecutorsFirst(
      ApplicationContext context, ConfigurableListableBeanFactory beans) {
    return new ExecutorsFirst(context, beans);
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
  @Conditional(ClientMode.Off.class)
  RaftServer raftServer(
      StarterSettings settings, TemporaryDirectory temporary, ObjectProvider<SslBundles> bundles)
      throws IOException {
    if (settings.isClient()) {
      throw ClientMode.mismatch();
    }
    if (settings.isTrainingRun) {
      return Servers.forTraining(settings);
    }
    return settings.isDevelopment()
        ? Servers.forDevelopment(settings, temporary)
        : Servers.forCluster(settings, temporary, bundles::getObject);
  }

  @Bean
  @Lazy(false)
  @ConditionalOnMissingBean
  @IfOn(StarterSettings.STRUCTURES)
  @Conditional(ClientMode.Off.class)
  Structures quorateStructures(RaftServer server, StarterSettings settings) throws IOException {
    Structures.Builder structures = Structures.builder();
    settings.lease.ifPresent(structures::lease);
    if (settings.allowsClients) {
      structures.clients();
      if (!settings.demandsTls()) {
        LOG.warn(
            "{} is true, and the properties allow connections WITHOUT TLS. Everybody who reaches the port can read and change the structures. Demand certificates with {} or {}.",
            StarterSettings.CLIENTS,
            StarterSettings.BUNDLE,
            StarterSettings.TLS);
      }
    }
    return structures.start(server, STRUCTURES_GROUP);
  }

  @Bean
  @Lazy(false)
  @ConditionalOnMissingBean
  @Conditional(ClientMode.On.class)
  Structures quorateRemoteStructures(
      StarterSettings settings, TemporaryDirectory temporary, ObjectProvider<SslBundles> bundles)
      throws IOException {
    return ClientMode.connect(settings, temporary, bundles::getObject);
  }

  @Bean
  @Conditional(ClientMode.On.class)
  JobElection quorateJobElection(Environment environment, StarterSettings settings) {
    return new JobElection(environment, settings);
  }

  @Bean
  @ConditionalOnMissingBean(ApplicationAvailability.class)
  @IfOn(StarterSettings.PROBES)
  @Conditional(ClientMode.Off.class)
  ServerAvailability applicationAvailability(RaftServer server) {
    return new ServerAvailability(server);
  }

  @ConditionalOnClass(HandlerExceptionResolver.class)
  static final class WebMvc {
    @Bean
    HttpStatusResolver quorateHttpStatusResolver(ApplicationContext context) {
      return new HttpStatusResolver(new ErrorPage(context));
    }

    /** As the only mapping, it would turn off the defaults of a {@code DispatcherServlet}. */
    @Bean
    @ConditionalOnBean(HandlerMapping.class)
    ErrorPage.Mapping quorateErrorPageMapping() {
      return new ErrorPage.Mapping();
    }
  }
}
