// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.spring.schedule.RecordedJob;
import io.quorate.structures.Candidate;
import io.quorate.structures.ConnectionState;
import io.quorate.structures.LeaderElection;
import io.quorate.structures.Structures;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.Environment;

/**
 * The election in which the clients with one application name choose who runs their
 * {@link LeaderOnly} methods. Only a process with such a method joins, because its leadership would
 * otherwise stop all jobs. The candidate ends with the structures, and so after the schedulers have
 * waited for their jobs.
 */
final class JobElection {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderOnly.class);
  private static final String APPLICATION = "spring.application.name";
  private static final int MAX_APPLICATION_BYTES = 200;

  private final Environment environment;
  private final boolean isTrainingRun;

  JobElection(Environment environment, StarterSettings settings) {
    this.isTrainingRun = settings.isTrainingRun;
    this.environment = environment;
  }

  /** Returns the name of the election and of the map of the records. It is a stored format. */
  String name() {
    String application = environment.getProperty(APPLICATION, "").strip();
    if (application.isEmpty()
        || application.getBytes(StandardCharsets.UTF_8).length > MAX_APPLICATION_BYTES) {
      throw new SetupException(
          "With " + ClientMode.SERVERS + ", @LeaderOnly needs " + APPLICATION
              + ", because the instances with the same name elect one leader.",
          "Set it to a name of at most " + MAX_APPLICATION_BYTES
              + " bytes that no other application of the cluster has.");
    }
    return RecordedJob.MAP + "." + application;
  }

  /** Campaigns without blocking, and returns what tells whether this process leads. */
  BooleanSupplier join(Structures structures) {
    if (isTrainingRun) {
      return () -> false;
    }
    ClientMode.requireRemote(structures);
    String name = name();
    LeaderElection election = structures.election(name);
    if (election == null) { // A mock has none.
      return () -> false;
    }
    Candidate candidate =
        election.campaign(ManagementFactory.getRuntimeMXBean().getName(), fence -> {
          LOG.info("This instance leads {}, and runs the @LeaderOnly methods.", name);
          return () -> LOG.info("This instance has stopped leading {}.", name);
        });
    var _ = structures.addConnectionListener(state -> {
      if (state == ConnectionState.CONNECTED) {
        LOG.info("The cluster answers, and this instance is a candidate of {}.", name);
      } else {
        LOG.warn(
            "The cluster does not answer, so this instance cannot gain or keep the leadership for @LeaderOnly. Check {} and {}, and that the servers have a quorum and {}=true.",
            ClientMode.SERVERS,
            StarterSettings.CLUSTER,
            StarterSettings.CLIENTS);
      }
    });
    return candidate::isLeader;
  }

  /** Lets a missing name stop the start of an instance that may campaign later. */
  void requireName() {
    if (!isTrainingRun) {
      var _ = name();
    }
  }

  void warnOfUnscheduledJobs() {
    LOG.warn(
        "This instance campaigns without @EnableScheduling, so no scheduled @LeaderOnly method runs anywhere while it leads. Give it another {}.",
        APPLICATION);
  }
}
