// SPDX-License-Identifier: Apache-2.0
package io.quorate.jobs;

import io.quorate.json.TypedService;
import io.quorate.json.TypedStateMachine;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The replicated service. The starter runs its state machine, and defines its callers. */
@Configuration
class Jobs {
  static final TypedService<JobTable> SERVICE = TypedService.of(
          JobTable::new, Command.class, Question.class)
      .withTimers(JobTable::nextDeadline, JobTable::expire);

  @Bean
  TypedStateMachine<JobTable> jobTable() {
    return SERVICE.newStateMachine();
  }
}
