// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.RaftNode;
import io.quorate.ReadTimeoutException;
import io.quorate.StateMachine;
import io.quorate.StateMachine.Capture;
import io.quorate.json.JsonStateMachine;
import io.quorate.json.TypedStateMachine;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tries a snapshot of a {@link JsonStateMachine} whenever its state has changed, because the server
 * for development seldom runs until one is due. It is a watch, so it gets only a share of the state
 * machine's time, and it ends with the node.
 */
final class DevelopmentCheck {
  private static final Logger LOG = LoggerFactory.getLogger(DevelopmentCheck.class);

  private DevelopmentCheck() {}

  /** Starts the check, if the state machine stores its state as JSON. */
  static void watch(RaftNode<?, ?> node, Object machine) {
    if (machine instanceof JsonStateMachine || machine instanceof TypedStateMachine) {

      StateMachine<?, ?> json = (StateMachine<?, ?>) machine;
      var _ = node.readWhen(() -> failureOf(json), Duration.ofHours(1))
          .whenComplete((found, failure) -> {
            if (failure == null && found.isPresent()) {
              report(node, json, found.get());
            } else if (failure == null || failure instanceof ReadTimeoutException) {
              watch(node, json);
            }
          });
    }
  }

  private static Optional<Exception> failureOf(StateMachine<?, ?> machine) {
    try (Capture capture = machine.snapshot()) {
      if (capture != null) {
        capture.writeTo(OutputStream.nullOutputStream());
      }
      return Optional.empty();
    } catch (IOException | RuntimeException e) {
      return Optional.of(e);
    }
  }

  private static void report(RaftNode<?, ?> node, Object machine, Exception cause) {
    LOG.error(
        "After the last command, {} can take no snapshot, so its log would grow for ever: {}",
        machine.getClass().getName(),
        cause.getMessage());
    // The finding takes two failures.
    var _ = node.snapshot().exceptionallyCompose(refusal -> node.snapshot());
  }
}
