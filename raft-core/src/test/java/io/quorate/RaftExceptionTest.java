// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.NodeId;
import io.quorate.text.FailureReason;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RaftExceptionTest {
  private static <E extends Throwable> E first(E failure) {
    return RaftException.forCaller(failure);
  }

  private static <E extends Throwable> E second(E failure) {
    return RaftException.forCaller(failure);
  }

  private static List<String> methodsOf(Throwable failure) {
    return Stream.of(failure.getStackTrace())
        .map(StackTraceElement::getMethodName)
        .toList();
  }

  @Test
  void eachCallerGetsItsOwnCopyOfASharedFailure() {
    RaftException shared = OutcomeUnknownException.ofRepeat();
    RaftException first = first(shared);
    RaftException second = second(shared);
    assertThat(methodsOf(first)).contains("first").doesNotContain("second");
    assertThat(methodsOf(second)).contains("second").doesNotContain("first");
    assertThat(shared.getStackTrace()).isEmpty();
  }

  @Test
  void aCopyKeepsTheClassTheFieldsAndTheCause() {
    Throwable cause = new ArithmeticException();
    CommandFailedException invalid = CommandFailedException.ofInvalid("negative", cause);
    assertThat(first(invalid)).hasMessage(invalid.getMessage()).cause().isSameAs(cause);
    assertThat(first(invalid).isInvalid()).isTrue();

    NodeId leader = NodeId.of("n2");
    assertThat(first(new NotLeaderException(leader)).leader()).hasValue(leader);
    for (FailureReason reason : FailureReason.values()) {
      var failure = RaftException.withReason(reason, new OverloadedException("full"));
      assertThat(RaftException.reasonOf(first(failure))).isEqualTo(reason);
    }
  }

  @Test
  void anotherExceptionKeepsItsOriginAndShowsOnlyItsLatestCaller() {
    Throwable bug = new ArithmeticException();
    StackTraceElement[] origin = bug.getStackTrace();
    assertThat(second(first(bug))).isSameAs(bug);
    assertThat(bug.getStackTrace()).startsWith(origin);
    assertThat(methodsOf(bug)).contains("second").doesNotContain("first");
  }
}
