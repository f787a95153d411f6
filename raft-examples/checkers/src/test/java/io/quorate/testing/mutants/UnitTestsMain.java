// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.mutants;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectPackage;

import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestExecutionResult.Status;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs the unit tests that search for mutants. */
final class UnitTestsMain {
  private UnitTestsMain() {}

  /** Ends with exit code 1 at the first failure. */
  public static void main(String[] arguments) {
    // The tests of the runtime take most of the time, so they come last.
    run(
        selectPackage("io.quorate.session"),
        selectClass("io.quorate.core.EntryTimeTest"),
        selectClass("io.quorate.core.ClusterClockTest"),
        selectClass("io.quorate.core.OpenCommandsTest"),
        selectClass("io.quorate.core.ReadQuestionTest"),
        selectClass("io.quorate.core.QuiescenceTest"),
        selectClass("io.quorate.core.ClusterFormationTest"));
    run(selectPackage("io.quorate.runtime"));
    Runtime.getRuntime().halt(0);
  }

  private static void run(DiscoverySelector... tests) {
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request().selectors(tests).build(),
            new TestExecutionListener() {
              @Override
              public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                System.out.println(result.getStatus() + " " + test.getLegacyReportingName());
                if (result.getStatus() == Status.FAILED) {
                  Runtime.getRuntime().halt(1);
                }
              }
            });
  }
}
