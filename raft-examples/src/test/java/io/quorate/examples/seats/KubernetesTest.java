// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.seats;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Folders;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Plays the steps of {@code docs/operate/kubernetes.md} with processes. */
@Timeout(300)
@EnabledOnOs(OS.LINUX) // Other systems have only one address for the machine itself.
@Tag("thorough")
class KubernetesTest {
  private final List<Pod> pods = new ArrayList<>();

  @BeforeEach
  void createPods(@TempDir Path directory) throws Exception {
    Certificates certificates = new Certificates();
    Dns dns = new Dns(directory);
    for (int i = 0; i < 3; i++) {
      Pod pod =
          new Pod("seats-" + i, LoopbackPorts.reserve(), LoopbackPorts.reserve(), directory, dns);
      certificates.issue(pod.name + ".seats", pod.tls());
      pods.add(pod);
    }
  }

  @AfterEach
  void deletePods() {
    pods.forEach(Pod::close);
  }

  @Test
  void theClusterSurvivesUpdatesAndTheLossOfAVolume() throws Exception {
    for (Pod pod : pods) {
      pod.start();
    }
    for (Pod pod : pods) {
      pod.awaitReady();
    }
    assertThat(pods.get(0).client.status("PUT /seats/A1", "ann")).isEqualTo(200);

    // A rolling update begins with the last pod, and waits for each one.
    List<Pod> lastFirst = new ArrayList<>(pods);
    Collections.reverse(lastFirst);
    for (Pod pod : lastFirst) {
      pod.delete();
      pod.start();
      pod.awaitReady();
      assertThat(pod.client.get("/seats")).startsWith("A1 ").endsWith(" ann\n");
    }

    Pod unlucky = pods.get(1);
    unlucky.delete();
    Folders.delete(unlucky.volume());
    unlucky.start();
    unlucky.awaitReady();
    // It has its vote again, so another one may be lost.
    pods.get(2).close();
    unlucky.client.await("/seats"); // The other pod may still remember an old address.
    assertThat(unlucky.client.status("PUT /seats/A2", "bob")).isEqualTo(200);
    assertThat(unlucky.client.get("/seats")).contains(" ann\n", " bob\n");
  }
}
