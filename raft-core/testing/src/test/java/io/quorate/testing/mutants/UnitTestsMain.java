// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.mutants;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectPackage;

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
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(
                    selectPackage("io.quorate.session"),
                    selectPackage("io.quorate.runtime"),
                    selectClass("io.quorate.core.EntryTimeTest"),
                    selectClass("io.quorate.core.ClusterFormationTest"))
                .build(),
            new TestExecutionListener() {
              @Override
              public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                System.out.println(result.getStatus() + " " + test.getLegacyReportingName());
                if (result.getStatus() == Status.FAILED) {
                  Runtime.getRuntime().halt(1);
                }
              }
            });
    Runtime.getRuntime().halt(0);
  }
}
