// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.structures.Structures;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockProvider;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/** The lock provider for ShedLock, which is an optional dependency. */
@Conditional(ShedLockConfiguration.IfAsked.class)
final class ShedLockConfiguration {
  static final class IfAsked implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      boolean isAsked =
          StarterSettings.isTurnedOn(context.getEnvironment(), StarterSettings.SHEDLOCK);
      if (isAsked
          && !ClassUtils.isPresent(
              "net.javacrumbs.shedlock.core.ExtensibleLockProvider", context.getClassLoader())) {
        throw new SetupException(
            StarterSettings.SHEDLOCK + " is true, but ShedLock is not on the class path.",
            "Add the dependency net.javacrumbs.shedlock:shedlock-spring.");
      }
      return isAsked;
    }
  }

  /** It stays beside a provider of the application, which may wrap it or serve only some jobs. */
  @Bean
  @Fallback
  @Lazy(false)
  ExtensibleLockProvider quorateLockProvider(
      Optional<Structures> structures,
      StarterSettings settings,
      ConfigurableListableBeanFactory beans) {
    warnIfAmbiguous(beans);
    if (settings.isClient() && !settings.isTrainingRun) {
      structures.ifPresent(ClientMode::requireRemote);
    }
    return new StructuresLockProvider(structures.orElseThrow(() -> SetupException.contradiction(
        StarterSettings.SHEDLOCK + "=true",
        StarterSettings.STRUCTURES + "=false",
        "the structures keep the locks")));
  }

  /** Only warns, because an application whose methods all name their provider is right. */
  private static void warnIfAmbiguous(ConfigurableListableBeanFactory beans) {
    List<String> providers = List.of(beans.getBeanNamesForType(LockProvider.class, true, false));
    String version = shedLockVersion(beans);
    if (providers.size() > 1 && version.matches("6\\..*|7\\.[01]\\..*|7\\.2\\.0")) {
      LoggerFactory.getLogger(ShedLockConfiguration.class)
          .warn(
              "ShedLock {} does not choose among the providers {}, so each @SchedulerLock method fails"
                  + " unless @LockProviderToUse names one on the method, its class or its package."
                  + " ShedLock 7.2.1 and later choose the provider of the application.",
              version,
              providers);
    }
  }

  /** Returns an empty text if the version is unknown. ShedLock's manifest does not have it. */
  private static String shedLockVersion(ConfigurableListableBeanFactory beans) {
    String file = "META-INF/maven/net.javacrumbs.shedlock/shedlock-spring/pom.properties";
    try {
      return PropertiesLoaderUtils.loadProperties(
              new ClassPathResource(file, beans.getBeanClassLoader()))
          .getProperty("version", "");
    } catch (IOException _) {
      return "";
    }
  }
}
