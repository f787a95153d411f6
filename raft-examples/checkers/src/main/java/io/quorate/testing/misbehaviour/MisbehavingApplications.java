// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.misbehaviour;

import static io.quorate.testing.misbehaviour.Misbehaviour.CALL_NODE;
import static io.quorate.testing.misbehaviour.Misbehaviour.CHECKED_EXCEPTION;
import static io.quorate.testing.misbehaviour.Misbehaviour.CLOSE_STREAM;
import static io.quorate.testing.misbehaviour.Misbehaviour.ERROR;
import static io.quorate.testing.misbehaviour.Misbehaviour.HANG;
import static io.quorate.testing.misbehaviour.Misbehaviour.INTERRUPT;
import static io.quorate.testing.misbehaviour.Misbehaviour.IO_EXCEPTION;
import static io.quorate.testing.misbehaviour.Misbehaviour.RUNTIME_EXCEPTION;
import static io.quorate.testing.misbehaviour.Misbehaviour.STACK_OVERFLOW;
import static io.quorate.testing.misbehaviour.Misbehaviour.UNCHECKED_IO_EXCEPTION;
import static io.quorate.testing.misbehaviour.Misbehaviour.UNPRINTABLE;
import static io.quorate.testing.misbehaviour.Misbehaviour.UNPRINTABLE_TWICE;
import static io.quorate.testing.misbehaviour.Misbehaviour.WAIT_FOR_NODE;
import static io.quorate.testing.misbehaviour.MisbehaviourCase.Outcome.CALLER_GETS_IT;
import static io.quorate.testing.misbehaviour.MisbehaviourCase.Outcome.GOES_ON;
import static io.quorate.testing.misbehaviour.MisbehaviourCase.Outcome.OTHER_LEADS;
import static io.quorate.testing.misbehaviour.MisbehaviourCase.Outcome.SNAPSHOT_FAILS;
import static io.quorate.testing.misbehaviour.MisbehaviourCase.Outcome.START_FAILS;
import static io.quorate.testing.misbehaviour.MisbehaviourCase.Outcome.STOPS;
import static io.quorate.testing.misbehaviour.MisbehaviourCase.Who.ALL;
import static io.quorate.testing.misbehaviour.MisbehaviourCase.Who.FOLLOWER;
import static io.quorate.testing.misbehaviour.MisbehaviourCase.Who.LEADER;
import static io.quorate.testing.misbehaviour.UserCode.APPLY;
import static io.quorate.testing.misbehaviour.UserCode.CALLBACK;
import static io.quorate.testing.misbehaviour.UserCode.CLOSE_CAPTURE;
import static io.quorate.testing.misbehaviour.UserCode.CLOSE_STORE;
import static io.quorate.testing.misbehaviour.UserCode.CLOSE_TRANSPORT;
import static io.quorate.testing.misbehaviour.UserCode.DECODE;
import static io.quorate.testing.misbehaviour.UserCode.ENCODE;
import static io.quorate.testing.misbehaviour.UserCode.LISTENER;
import static io.quorate.testing.misbehaviour.UserCode.QUERY;
import static io.quorate.testing.misbehaviour.UserCode.RESTORE;
import static io.quorate.testing.misbehaviour.UserCode.RESTORE_AT_START;
import static io.quorate.testing.misbehaviour.UserCode.SEND;
import static io.quorate.testing.misbehaviour.UserCode.SNAPSHOT;
import static io.quorate.testing.misbehaviour.UserCode.STORE_CREATE;
import static io.quorate.testing.misbehaviour.UserCode.STORE_LIST;
import static io.quorate.testing.misbehaviour.UserCode.STORE_PUBLISH;
import static io.quorate.testing.misbehaviour.UserCode.STORE_READ;
import static io.quorate.testing.misbehaviour.UserCode.STORE_RECEIVE;
import static io.quorate.testing.misbehaviour.UserCode.STORE_WRITE;
import static io.quorate.testing.misbehaviour.UserCode.VALIDATE;
import static io.quorate.testing.misbehaviour.UserCode.WRITE_CAPTURE;

import io.quorate.model.Internal;
import io.quorate.testing.contract.ContractCheck;
import io.quorate.testing.misbehaviour.MisbehaviourCase.Outcome;
import io.quorate.testing.misbehaviour.MisbehaviourCase.Who;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * Checks that no application can make a cluster lose data, lie or hang, however it misbehaves.
 *
 * <pre>{@code
 * @TestFactory
 * Stream<DynamicTest> surviveMisbehaviour() {
 *   return MisbehavingApplications.checks(MySurroundings::new).stream()
 *       .map(check -> dynamicTest(check.name(), check.body()::run));
 * }
 * }</pre>
 *
 * <p>Each check starts three servers with real threads. The application misbehaves once, while
 * commands are under way. The check restarts servers that stop. At the end all futures have
 * completed, the cluster accepts commands, and the state of each server contains exactly the
 * acknowledged commands.
 *
 * @hidden
 */
@Internal
public final class MisbehavingApplications {
  private MisbehavingApplications() {}

  /** Returns one check for each row of the table. */
  public static List<ContractCheck> checks(Callable<Surroundings> surroundings) {
    return table()
        .map(row ->
            new ContractCheck(row.toString(), () -> MisbehaviourCheck.run(row, surroundings)))
        .toList();
  }

  /**
   * Returns a check with three servers under load. For one command in a thousand, {@code apply}
   * throws an exception on every server.
   */
  public static ContractCheck impossibleCommands(Callable<Surroundings> surroundings) {
    return new ContractCheck(
        "no server stops if apply throws for one command in a thousand",
        () -> ImpossibleCommands.run(surroundings));
  }

  /**
   * Returns a check that uses up all memory of this process. Run it in a separate process with a
   * heap of about 64 MiB.
   */
  public static ContractCheck exhaustedMemory(Callable<Surroundings> surroundings) {
    return new ContractCheck(
        "after a lack of memory, each server continues or reports that it has stopped",
        () -> ExhaustedMemory.run(surroundings));
  }

  /** Returns the rows. Each line names the code, the servers, the expected outcome and the acts. */
  private static Stream<MisbehaviourCase> table() {
    return Stream.of(
            rows("S1", APPLY, FOLLOWER, STOPS, UNPRINTABLE, UNPRINTABLE_TWICE),
            rows("S1", APPLY, LEADER, STOPS, UNPRINTABLE_TWICE),
            rows("S16", APPLY, ALL, CALLER_GETS_IT, RUNTIME_EXCEPTION, UNPRINTABLE),
            rows("S16", APPLY, ALL, CALLER_GETS_IT, UNPRINTABLE_TWICE, CHECKED_EXCEPTION),
            rows("S4", APPLY, LEADER, STOPS, ERROR, STACK_OVERFLOW, IO_EXCEPTION),
            rows("", APPLY, FOLLOWER, STOPS, ERROR, UNCHECKED_IO_EXCEPTION),
            rows("S4", APPLY, LEADER, OTHER_LEADS, HANG),
            rows("", APPLY, FOLLOWER, GOES_ON, HANG),
            rows("", APPLY, ALL, GOES_ON, INTERRUPT, CALL_NODE, WAIT_FOR_NODE),
            rows("S16", DECODE, LEADER, CALLER_GETS_IT, RUNTIME_EXCEPTION, UNPRINTABLE, ERROR),
            rows("", DECODE, FOLLOWER, STOPS, UNPRINTABLE, ERROR),
            rows("", ENCODE, LEADER, CALLER_GETS_IT, UNPRINTABLE_TWICE, IO_EXCEPTION),
            rows("", VALIDATE, LEADER, CALLER_GETS_IT, RUNTIME_EXCEPTION, UNPRINTABLE),
            rows("", VALIDATE, LEADER, CALLER_GETS_IT, UNPRINTABLE_TWICE, STACK_OVERFLOW),
            rows("", QUERY, FOLLOWER, CALLER_GETS_IT, UNPRINTABLE_TWICE, STACK_OVERFLOW),
            rows("", QUERY, LEADER, CALLER_GETS_IT, IO_EXCEPTION, ERROR),
            rows("", CALLBACK, LEADER, GOES_ON, RUNTIME_EXCEPTION, UNPRINTABLE, UNPRINTABLE_TWICE),
            rows("", CALLBACK, LEADER, GOES_ON, ERROR, STACK_OVERFLOW, INTERRUPT, CALL_NODE),
            rows("", CALLBACK, LEADER, OTHER_LEADS, HANG),
            rows("", LISTENER, LEADER, GOES_ON, UNPRINTABLE, UNPRINTABLE_TWICE, ERROR, HANG),
            rows("", LISTENER, FOLLOWER, GOES_ON, INTERRUPT, CALL_NODE, WAIT_FOR_NODE),
            rows("", SEND, LEADER, GOES_ON, RUNTIME_EXCEPTION, UNPRINTABLE_TWICE, ERROR),
            rows("", CLOSE_TRANSPORT, FOLLOWER, GOES_ON, RUNTIME_EXCEPTION, UNPRINTABLE, ERROR),
            rows("", CLOSE_STORE, FOLLOWER, GOES_ON, UNPRINTABLE_TWICE, IO_EXCEPTION),
            rows("", SNAPSHOT, LEADER, SNAPSHOT_FAILS, UNPRINTABLE, IO_EXCEPTION, ERROR),
            rows("S15", WRITE_CAPTURE, LEADER, SNAPSHOT_FAILS, UNPRINTABLE, UNPRINTABLE_TWICE),
            rows("S15", WRITE_CAPTURE, FOLLOWER, SNAPSHOT_FAILS, IO_EXCEPTION, STACK_OVERFLOW),
            rows("S5", WRITE_CAPTURE, LEADER, GOES_ON, CLOSE_STREAM),
            rows("", WRITE_CAPTURE, LEADER, GOES_ON, HANG, INTERRUPT),
            rows("", CLOSE_CAPTURE, LEADER, GOES_ON, UNPRINTABLE, IO_EXCEPTION, ERROR),
            rows("S15", STORE_CREATE, LEADER, SNAPSHOT_FAILS, UNPRINTABLE, IO_EXCEPTION, ERROR),
            rows("", STORE_WRITE, LEADER, SNAPSHOT_FAILS, RUNTIME_EXCEPTION, IO_EXCEPTION),
            rows("", STORE_PUBLISH, LEADER, SNAPSHOT_FAILS, UNPRINTABLE_TWICE, IO_EXCEPTION),
            rows("S12", STORE_READ, LEADER, GOES_ON, RUNTIME_EXCEPTION, UNPRINTABLE_TWICE, ERROR),
            rows("S12", STORE_LIST, LEADER, GOES_ON, UNPRINTABLE, ERROR),
            rows("S12", STORE_RECEIVE, FOLLOWER, GOES_ON, UNPRINTABLE, ERROR),
            rows("S5", RESTORE, FOLLOWER, GOES_ON, CLOSE_STREAM, INTERRUPT),
            rows("", RESTORE, FOLLOWER, STOPS, UNPRINTABLE, IO_EXCEPTION, ERROR),
            rows("S5", RESTORE_AT_START, FOLLOWER, GOES_ON, CLOSE_STREAM),
            rows("S16", RESTORE_AT_START, FOLLOWER, START_FAILS, UNPRINTABLE_TWICE, ERROR))
        .flatMap(List::stream);
  }

  private static List<MisbehaviourCase> rows(
      String finding, UserCode code, Who who, Outcome outcome, Misbehaviour... acts) {
    return Arrays.stream(acts)
        .map(misbehaviour -> new MisbehaviourCase(finding, code, misbehaviour, who, outcome))
        .toList();
  }
}
