// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.runtime.hook.StateMachineHooks;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Random;
import java.util.function.BinaryOperator;

/** A replica of a {@link Depot} in any release, which takes its orders as texts. */
public final class DepotDriver implements BinaryOperator<String> {
  private final TypedStateMachine<Depot> machine;
  private Instant time = Instant.ofEpochSecond(1_000_000);

  public DepotDriver(String sharing) {
    machine = Depot.SERVICE.withSharing(JsonSharing.valueOf(sharing)).newStateMachine();
  }

  @Override
  public String apply(String order, String argument) {
    try {
      return run(order, argument);
    } catch (Exception | StackOverflowError e) {
      return "failed: " + e;
    }
  }

  private String run(String order, String argument) throws Exception {
    switch (order) {
      case "replay" -> {
        Object checks = StateMachineHooks.class.getMethod("strictChecks", Object.class).invoke(null, machine);
        checks.getClass().getMethod("setOn", boolean.class).invoke(checks, false);
      }
      case "tick" -> {
        time = time.plusMillis(20);
        while (machine.nextDeadline() != null && !machine.nextDeadline().isAfter(time)) {
          machine.onTime(time);
        }
      }
      case "draw" -> {
        return Depot.Run.drawAny(new Random(Long.parseLong(argument))).ending().name();
      }
      case "run" -> {
        Depot.Run command = Depot.Run.drawAny(new Random(Long.parseLong(argument)));
        return machine.apply(new Entry<>(1, 1, time, command, 1)).toUtf8();
      }
      case "look" -> {
        return machine.answer(new Depot.Look(Boolean.parseBoolean(argument))).toUtf8() + machine.digest();
      }
      case "snapshot" -> {
        var out = new ByteArrayOutputStream();
        try (StateMachine.Capture capture = machine.snapshot()) {
          capture.writeTo(out);
        }
        return out.toString(StandardCharsets.UTF_8);
      }
      case "restore" -> machine.restore(new ByteArrayInputStream(argument.getBytes(StandardCharsets.UTF_8)));
      default -> throw new AssertionError(order);
    }
    return "";
  }
}
