// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestExecutionResult.Status;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs the test methods that a file lists as {@code CLASS#METHOD}, except the thorough ones. */
public final class ListedTests implements TestExecutionListener {
  /** Whether each method has passed with all its arguments. A class appears only if it fails. */
  private final Map<String, Boolean> hasPassed = new TreeMap<>();

  private ListedTests() {}

  /** Takes the list, and the files for the names of the passed and of the failed tests. */
  public static void main(String[] args) throws IOException {
    Set<String> listed = new TreeSet<>(Files.readAllLines(Path.of(args[0])));
    PostDiscoveryFilter isListed = test -> FilterResult.includedIf(
        test.getSource().map(ListedTests::nameOf).filter(listed::contains).isPresent());
    var request = LauncherDiscoveryRequestBuilder.request()
        .selectors(listed.stream()
            .map(test -> test.substring(0, test.indexOf('#')))
            .distinct()
            .map(DiscoverySelectors::selectClass)
            .toList())
        .filters(isListed, TagFilter.excludeTags("thorough"))
        .build();
    ListedTests results = new ListedTests();
    LauncherFactory.create().execute(request, results);
    results.write(Path.of(args[1]), true);
    results.write(Path.of(args[2]), false);
    System.exit(0); // A test may have left a thread behind.
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    String name = test.getSource().map(ListedTests::nameOf).orElse(test.getUniqueId());
    if (result.getStatus() == Status.FAILED) {
      hasPassed.put(name, false);
      System.out.println("FAILED " + name + ": " + test.getDisplayName());
      result.getThrowable().ifPresent(failure -> failure.printStackTrace(System.out));
    } else if (result.getStatus() == Status.SUCCESSFUL && test.isTest()) {
      hasPassed.putIfAbsent(name, true);
    }
  }

  private static String nameOf(TestSource source) {
    return source instanceof MethodSource method
        ? method.getClassName() + "#" + method.getMethodName()
        : source.toString();
  }

  private void write(Path file, boolean outcome) throws IOException {
    Files.write(
        file,
        hasPassed.entrySet().stream()
            .filter(test -> test.getValue() == outcome)
            .map(Map.Entry::getKey)
            .toList());
  }
}
