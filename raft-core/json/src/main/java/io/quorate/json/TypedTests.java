// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import io.quorate.Codec;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;

/**
 * The unit tests of a {@link TypedService}. They need {@code raft-testing}.
 *
 * <pre>{@code
 * try (var cluster = TypedTests.start(3, 42, Ledger.SERVICE)) {
 *   BlockingCaller<Ledger> bank = TypedTests.caller(cluster).blocking();
 *   // Send each command and each query.
 *   cluster.checkStateMachine();
 * }
 * TypedTests.checkFormat(Ledger.SERVICE, Path.of("ledger.format"));
 * }</pre>
 *
 * <p>Guide: {@code docs/use/testing.md}.
 */
@SuppressWarnings("exports") // The test tools are optional.
public final class TypedTests {
  private TypedTests() {}

  /**
   * Starts a {@link TestCluster} of a service, with its idempotency keys.
   *
   * @param seed decides everything random, such as latencies and election timeouts
   * @throws AssertionError if a server would refuse to start the service
   */
  public static <S> TestCluster<TypedCommand<S, ?>, Bytes, TypedStateMachine<S>> start(
      int size, long seed, TypedService<S> service) {
    try {
      var _ = service.newStateMachine();
    } catch (IllegalArgumentException e) {
      throw new AssertionError(e.getMessage(), e);
    }
    var cluster = TestCluster.start(size, seed, service::newStateMachine, service.commandCodec());
    return service.settings.keepKeys == null
        ? cluster
        : cluster.keys(Codec.bytes(), service.settings.keepKeys, service.settings.maxKeys);
  }

  /** Returns a caller on the present leader. Ask again after you have crashed that server. */
  public static <S> Caller<S> caller(
      TestCluster<TypedCommand<S, ?>, Bytes, TypedStateMachine<S>> cluster) {
    NodeId leader = cluster.leader();
    return cluster.stateMachine(leader).caller(cluster.node(leader));
  }

  /** Returns the stored format of a service as a text, with all names, types and marks. */
  public static String format(TypedService<?> service) {
    return ServiceFormat.of(service).text();
  }

  /**
   * Compares the stored format with that of the last release. If the file is missing, this method
   * writes it, and fails once. So at each release, delete the file, run the test, and commit it.
   *
   * @param released file with the {@link #format} of the last release
   * @throws AssertionError with each unsafe change and its repair
   */
  public static void checkFormat(TypedService<?> service, Path released) {
    require(ServiceFormat.CANNOT_STORE, ServiceFormat.of(service).problems());
    Path file = released.toAbsolutePath();
    try {
      if (Files.notExists(file)) {
        Files.createDirectories(file.getParent());
        Files.writeString(file, format(service));
        throw new AssertionError(file + " was missing, and now has the present format. Commit it,"
            + " and run the test again.");
      }
      require(
          "these changes since " + file + " are not safe:",
          FormatComparison.between(
              Files.readString(file),
              format(service),
              service.settings.keepKeys != null,
              service.settings.hasClients));
    } catch (IOException | IllegalArgumentException e) {
      throw new AssertionError(file + " cannot be read as a stored format in UTF-8: " + e, e);
    }
  }

  private static void require(String title, Collection<String> problems) {
    if (!problems.isEmpty()) {
      throw new AssertionError(ServiceFormat.list(title, problems));
    }
  }
}
