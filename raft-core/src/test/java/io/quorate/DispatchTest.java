// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Classes that handle the subtypes of a type by a chain of {@code instanceof}, or between them. The
 * compiler does not check that this is complete, so this test reads the source.
 */
class DispatchTest {
  private static final Path SOURCES =
      Path.of(System.getProperty("basedir", "."), "src/main/java/io/quorate");

  @ParameterizedTest
  @CsvSource({
    "runtime/TaskHandler, io.quorate.runtime.context.LoopTask",
    "runtime/apply/ApplyWorker, io.quorate.runtime.context.ApplierTask",
    "runtime/snapshot/SnapshotTransfers, io.quorate.runtime.snapshot.SnapshotTransfers$Task",
    "runtime/feature/MemberPings, io.quorate.runtime.feature.MemberPings$Task",
    "runtime/remote/ClientRequestRouter runtime/remote/ClientRequestHandler runtime/remote/ApplicationRequests runtime/remote/OperatorRequests, io.quorate.client.ClientRequest$Action",
    "runtime/EventLog, io.quorate.runtime.context.NodeEvent"
  })
  @DisplayName("every subtype is handled, and anything else is an error")
  void isComplete(String handlers, Class<?> type) throws IOException {
    StringBuilder sources = new StringBuilder();
    for (String handler : handlers.split(" ", -1)) {
      sources.append(Files.readString(SOURCES.resolve(handler + ".java")));
    }
    String source = sources.toString();
    assertThat(concrete(type))
        .isNotEmpty()
        .allMatch(subtype -> hasBranch(source, subtype), "has a branch in " + handlers);
    assertThat(source).containsPattern("(else \\{|->)\\s+(//.*\\s+)*throw new \\w+\\(");
  }

  /** Returns the subtypes that can have instances. */
  private static Stream<Class<?>> concrete(Class<?> type) {
    if (type.isSealed()) {
      return Arrays.stream(type.getPermittedSubclasses()).flatMap(DispatchTest::concrete);
    }
    // A type whose subtypes lie in packages above its own cannot be sealed.
    return Modifier.isAbstract(type.getModifiers())
        ? CompiledClasses.load()
            .filter(type::isAssignableFrom)
            .filter(subtype -> !Modifier.isAbstract(subtype.getModifiers()))
        : Stream.of(type);
  }

  private static boolean hasBranch(String source, Class<?> subtype) {
    String name = "(\\w+\\.)?" + subtype.getSimpleName();
    return Pattern.compile(" instanceof %1$s\\b|case %1$s [a-z]".formatted(name))
        .matcher(source)
        .find();
  }
}
