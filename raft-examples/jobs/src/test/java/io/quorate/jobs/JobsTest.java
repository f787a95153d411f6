// SPDX-License-Identifier: Apache-2.0
package io.quorate.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.jobs.Command.Cancel;
import io.quorate.jobs.Command.Claim;
import io.quorate.jobs.Command.Delete;
import io.quorate.jobs.Command.Extend;
import io.quorate.jobs.Command.Finish;
import io.quorate.jobs.Command.Submit;
import io.quorate.jobs.Job.Status;
import io.quorate.jobs.Question.Find;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedStateMachine;
import io.quorate.json.TypedTests;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.testing.TestCluster;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The state machine in virtual time, without Spring. */
class JobsTest {
  private static final Duration LEASE = Duration.ofMinutes(1);

  private final TestCluster<TypedCommand<JobTable, ?>, Bytes, TypedStateMachine<JobTable>> cluster =
      TypedTests.start(3, 42, Jobs.SERVICE);

  @AfterEach
  void close() {
    cluster.close();
  }

  private Optional<Job> run(Command command) {
    return TypedTests.caller(cluster).call(command).join();
  }

  private long submit(String queue, int priority) {
    return run(new Submit(queue, "payload", priority, 2)).orElseThrow().id();
  }

  private Optional<Long> claim() {
    return run(new Claim("mail", "worker", LEASE)).map(Job::id);
  }

  private Status status(long id) {
    return TypedTests.caller(cluster).query(new Find(id)).join().orElseThrow().status();
  }

  @Test
  void claimsByPriorityAndAge() {
    long first = submit("mail", 0);
    long cancelled = submit("mail", 0);
    long second = submit("mail", 0);
    long urgent = submit("mail", 1);
    submit("print", 9);
    assertThat(run(new Delete(cancelled))).isEmpty();
    assertThat(run(new Cancel(cancelled))).isPresent();
    assertThat(claim()).contains(urgent);
    assertThat(claim()).contains(first);
    assertThat(claim()).contains(second);
    assertThat(claim()).isEmpty();
    assertThat(cluster.checkStateMachine()).isEmpty();
  }

  @Test
  void aLeaseExpiresAfterARestartFromSnapshots() {
    long id = submit("mail", 0);
    assertThat(claim()).contains(id);
    assertThat(run(new Extend(id, 1, LEASE.multipliedBy(2)))).isPresent();
    for (NodeId server : cluster.servers()) {
      cluster.settle();
      cluster.await(cluster.node(server).snapshot());
      cluster.crash(server);
      cluster.restart(server);
    }
    cluster.advance(LEASE);
    assertThat(status(id)).isEqualTo(Status.RUNNING);
    cluster.advance(LEASE.plusSeconds(5));
    assertThat(claim()).contains(id);
    assertThat(run(new Finish(id, 1, true, "too late"))).isEmpty();
    assertThat(run(new Finish(id, 2, true, "sent"))).isPresent();
    cluster.advance(LEASE.multipliedBy(2));
    assertThat(status(id)).isEqualTo(Status.SUCCEEDED);
  }
}
