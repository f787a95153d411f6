// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import io.quorate.StateMachine;
import io.quorate.fixtures.ClassLocation;
import io.quorate.fixtures.Jvm;

/** The settings of a JVM that has the product and these tests, but no test libraries. */
public final class OtherJvm {
  private OtherJvm() {}

  /** Returns a command that logs nothing unless an option changes that. */
  public static ProcessBuilder running(Class<?> main, String... options) {
    return Jvm.with("-Dorg.slf4j.simpleLogger.defaultLogLevel=off")
        .options(options)
        .classPath(
            ClassLocation.of(main),
            ClassLocation.of(Simulation.class),
            ClassLocation.of(StateMachine.class),
            ClassLocation.ofSlf4j(),
            ClassLocation.of("org.slf4j.simple.SimpleLogger"))
        .running(main);
  }
}
