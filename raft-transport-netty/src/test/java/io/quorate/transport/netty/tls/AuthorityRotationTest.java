// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.transport.netty.fixtures.Authority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plays "Rotate the CA" of {@code docs/operate/security.md}, with and without mistakes. */
class AuthorityRotationTest {
  private static final List<String> NAMES = List.of("n1", "n2", "n3");

  private enum Step {
    ADD_NEW_CA,
    REPLACE_CERTIFICATE,
    REMOVE_OLD_CA
  }

  /** A cluster whose server n3 misses this step, or none. */
  private record Rotation(@Nullable Step missed, Path directory, TlsServers servers) {}

  private final Authority old = new Authority();
  private final Authority next = new Authority();
  private final List<Rotation> rotations = new ArrayList<>();

  @TempDir
  private Path root;

  AuthorityRotationTest() throws Exception {}

  @AfterEach
  void close() {
    rotations.forEach(rotation -> rotation.servers.close());
  }

  /** A further cluster breaks after each step, so the others have had the time for a finding. */
  @Test
  @Tag("thorough")
  @DisplayName("after each step, there is a finding exactly if a restart would fail")
  void eachStepMissed() throws Exception {
    for (Step missed : Step.values()) {
      start(missed);
    }
    start(null);
    List<String> broken = new ArrayList<>();
    for (Step step : Step.values()) {
      for (Rotation rotation : rotations) {
        rotation.servers.all.forEach(server -> server.dials().set(0));
        for (String name : step == rotation.missed ? NAMES.subList(0, 2) : NAMES) {
          apply(step, rotation, name);
        }
      }
      List<Rotation> right = new ArrayList<>();
      for (Rotation rotation : rotations) {
        TlsServers servers = rotation.servers;
        Await.until(() -> servers.all.get(0).dials().get() >= 2);
        if (survivesRestart(rotation)) {
          right.add(rotation);
        } else {
          broken.add(step + " without " + rotation.missed);
          awaitProblem(servers, "n1 and n3 could not connect again");
          awaitProblem(servers, "n2 and n3 could not connect again");
          assertThat(servers.problems()).doesNotContain("n1 and n2", "n2 and n1");
        }
        servers.assertFirstConnectionsWork();
      }
      Path control = root.resolve(step.name());
      old.issue(control.resolve("n1"), "n1");
      old.issue(control.resolve("n2"), "n2");
      try (TlsServers servers = new TlsServers(control, NAMES.subList(0, 2), tls -> tls)) {
        assertThat(servers.connect()).isTrue();
        next.issue(control.resolve("n1"), "n1");
        awaitProblem(servers, "n1 and n2 could not connect again");
      }
      for (Rotation rotation : right) {
        if (rotation.missed == Step.ADD_NEW_CA && step == Step.REMOVE_OLD_CA) {
          // The last step has brought the new CA.
          Await.until(
              rotation.servers::problems, () -> rotation.servers.problems().isEmpty());
        }
        assertThat(rotation.servers.problems())
            .as("%s without %s", step, rotation.missed)
            .isEmpty();
      }
    }
    assertThat(broken)
        .containsExactly(
            "REPLACE_CERTIFICATE without ADD_NEW_CA", "REMOVE_OLD_CA without REPLACE_CERTIFICATE");
  }

  @Test
  @Tag("slow")
  @DisplayName("the finding says which server refuses which certificate")
  void namesReason() throws Exception {
    Rotation rotation = start(null);
    apply(Step.ADD_NEW_CA, rotation, "n1");
    apply(Step.REPLACE_CERTIFICATE, rotation, "n1");
    next.issue(rotation.directory.resolve("n2"), "n2");

    awaitProblem(rotation.servers, "n3 refuses the certificate of n1");
    awaitProblem(rotation.servers, "n2 refuses the certificate of n3 (no known authority");
    rotation.servers.assertFirstConnectionsWork();
  }

  private static void awaitProblem(TlsServers servers, String text) {
    Await.until(servers::problems, () -> servers.problems().contains(text));
  }

  private Rotation start(@Nullable Step missed) throws Exception {
    Path directory = root.resolve(String.valueOf(rotations.size()));
    for (String name : NAMES) {
      old.issue(directory.resolve(name), name);
    }
    Rotation rotation =
        new Rotation(missed, directory, new TlsServers(directory, NAMES, tls -> tls));
    rotations.add(rotation);
    assertThat(rotation.servers.connect()).isTrue();
    return rotation;
  }

  private void apply(Step step, Rotation rotation, String name) throws Exception {
    var files = Authority.filesIn(rotation.directory.resolve(name));
    switch (step) {
      case ADD_NEW_CA -> Files.writeString(files.authorities(), old.pem() + next.pem());
      case REPLACE_CERTIFICATE -> {
        var issued = next.certificate(1, name);
        Files.writeString(files.certificate(), issued.getCertificatePEM());
        Files.writeString(files.key(), issued.getPrivateKeyPEM());
      }
      case REMOVE_OLD_CA -> Files.writeString(files.authorities(), next.pem());
    }
  }

  /** Starts a second set of servers from the same files. */
  private static boolean survivesRestart(Rotation rotation) {
    try (TlsServers restarted = new TlsServers(rotation.directory, NAMES, tls -> tls)) {
      return restarted.connect();
    } catch (IOException e) {
      assertThat(e).hasMessageContaining("does not fit the authorities");
      return false;
    }
  }
}
