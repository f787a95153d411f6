// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.simulation.PlanRunner;
import io.quorate.testing.simulation.plan.Plan;
import io.quorate.testing.simulation.plan.PlanException;
import io.quorate.testing.simulation.run.Tally;
import io.quorate.testing.simulation.run.Trace;
import io.quorate.testing.simulation.store.StoreWorkload;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Rare but correct behaviour that the simulation must accept. Each plan causes its case directly,
 * because the run of a drawn seed changes with the timing of the servers.
 */
@NullMarked
@Tag("slow")
class RarePlansTest {
  private static final String SETTINGS = """
      settings seed=2 voters=3 chaosMillis=4000 electionMillis=100 heartbeatMillis=25 \
      requestMillis=1000 leases=false drift=0.1 timers=true preVote=true stickiness=true \
      checkQuorum=true maxInflightAppends=8 maxApplyBytes=1000 maxPendingBytes=1048576 \
      maxBatchBytes=1000 maxInflightBytes=10000 cacheBytes=1048576 snapshotEvery=0 trailing=6 \
      keep=1 chunkBytes=65536 designated=false diskMicros=100 applyMicros=1 snapshotMicros=100 \
      durableState=false keys=3 maxApplyStallMillis=1000 stayDown=- groups=0 seeded=false \
      witness=false clientSessions=2 features=-
      """;

  /** Plays the events with these other settings, and returns the remarks of the simulation. */
  private static String play(String changes, String events) throws PlanException {
    String settings = SETTINGS;
    for (String change : changes.split(" ", -1)) {
      settings = settings.replaceFirst(change.substring(0, change.indexOf('=')) + "=\\S+", change);
    }
    List<String> remarks = new ArrayList<>();
    Tally tally = new Tally();
    Trace trace = new Trace(line -> {
      if (line.contains("***")) {
        remarks.add(line);
      }
    });
    Plan plan = Plan.parse((settings + events).lines().toList());
    assertThat(new PlanRunner<>(StoreWorkload::new).play(plan, tally, trace)).isEmpty();
    return String.join("\n", remarks) + "\n" + tally.outcomes();
  }

  @Test
  @DisplayName("a removed server keeps a configuration that needs the only seed")
  void removedServerNeedsSeed() throws PlanException {
    String events = """
        4000.000ms join server=n2
        4100.000ms change voters=n2 learners=- promoted=- demoted=- removed=- joint=false catchUp=true
        5000.000ms cut from=n1 to=n2
        5000.100ms change voters=- learners=- promoted=- demoted=- removed=n2 joint=false catchUp=true
        """;
    assertThat(play("voters=1 seeded=true chaosMillis=15000", events))
        .contains("the only seed loses its disk");
  }

  @Test
  @DisplayName("a witness leads, and the only other running voter needs a repair")
  void witnessCannotRepair() throws PlanException {
    String events = """
        1000.000ms transfer target=n1
        # Only n2 applies the command, and n1 counts it as failed because n2 is silent.
        2000.000ms cut from=n2 to=n1
        2000.000ms database-down server=n1 micros=100000 declared=false
        2001.000ms propose to=n1 command=1
        # Only the witness gets the next entry, so it wins the election.
        2500.000ms cut from=n1 to=n2
        2501.000ms propose to=n1 command=2
        3000.000ms crash server=n1 keep=1.0
        """;
    assertThat(play("witness=true stayDown=n1 features=database-outages", events))
        .contains("the operator starts n1");
  }

  @Test
  @DisplayName("keys work while a member has never run, and after a forced configuration")
  void keysBeginAfterForce() throws PlanException {
    String settings = "requestMillis=100 electionMillis=30 heartbeatMillis=7 stayDown=n3"
        + " features=forced-configuration,idempotency-keys";
    assertThat(play(settings, "0.000ms crash server=n3 keep=1.0"))
        .contains("key: answered again", "drill: forced configuration");
  }

  @Test
  @DisplayName("a read on an executor begins after the state machine has failed in a batch")
  void readMeetsOpenBatch() throws PlanException {
    String events = """
        1000.000ms transfer target=n1
        # In one turn, the applier passes the reads to their executor and fails on the command.
        2000.000ms stall-machine server=n1 micros=50000
        2000.000ms database-down server=n1 micros=100000 declared=true
        2001.000ms read-many to=n1 reads=20 query=1
        2010.000ms propose to=n1 command=1
        """;
    String settings =
        "durableState=true features=database-outages,database-state,reads-on-executor";
    assertThat(play(settings, events)).contains("a query meets an open batch");
  }
}
