// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.structures.Structures;
import java.util.Optional;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Lazy;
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
      Optional<Structures> structures, StarterSettings settings) {
    if (settings.isClient() && !settings.isTrainingRun) {
      structures.ifPresent(ClientMode::requireRemote);
    }
    return new StructuresLockProvider(structures.orElseThrow(() -> SetupException.contradiction(
        StarterSettings.SHEDLOCK + "=true",
        StarterSettings.STRUCTURES + "=false",
        "the structures keep the locks")));
  }
}
