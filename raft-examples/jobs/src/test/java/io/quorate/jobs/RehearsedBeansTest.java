// SPDX-License-Identifier: Apache-2.0
package io.quorate.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.applications.Applications.InDatabase;
import io.quorate.applications.Applications.Prices;
import io.quorate.applications.Applications.Shop;
import io.quorate.applications.Applications.WithSetting;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.rehearsal.Rehearsal;
import io.quorate.rehearsal.RehearsalReport;
import io.quorate.rehearsal.Release;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rehearsal finds the beans of other applications than the job scheduler, or says why not. */
@Tag("slow")
class RehearsedBeansTest {
  @TempDir
  static Path data;

  @TempDir
  Path build;

  @BeforeAll
  static void writeData() throws IOException {
    NodeId self = new NodeId("n1");
    try (var node = RaftNode.builder((Entry<Long> entry) -> entry.command(), Codec.int64())
        .transport(new MemoryNetwork().transport(self))
        .dataDirectory(data)
        .config(Steady.ALONE)
        .bootstrap(List.of(self))
        .start()) {
      node.campaign();
      node.propose(7L).join();
    }
  }

  /** Rehearses a jar with these classes, beside the libraries of this test. */
  private RehearsalReport rehearse(Class<?>... classes) throws IOException {
    Path jar = build.resolve("application.jar");
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Start-Class", Shop.class.getName());
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
      for (Class<?> type :
          Stream.concat(Stream.of(classes), Stream.of(Shop.class.getNestHost())).toList()) {
        String name = type.getName().replace('.', '/') + ".class";
        out.putNextEntry(new JarEntry(name));
        try (InputStream in = type.getResourceAsStream("/" + name)) {
          in.transferTo(out);
        }
      }
    }
    Stream<Path> libraries = Stream.of(
            System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .filter(entry -> !entry.isEmpty())
        .map(Path::of)
        .filter(entry -> Files.exists(entry) && !Files.exists(entry.resolve("io/quorate/jobs")));
    return Rehearsal.of(data)
        .run(Release.of(Stream.concat(Stream.of(jar), libraries).toArray(Path[]::new))
            .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
  }

  @Test
  void methodsGiveTheStateMachineAndTheCodecOfItsCommands() throws IOException {
    assertThat(rehearse(Shop.class, Prices.class).requireSame().commands()).isEqualTo(1);
  }

  @Test
  void aSettingIsNotSilentlyLeftOut() {
    assertThatThrownBy(() -> rehearse(WithSetting.class))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("WithSetting.limit", "--state-machine");
  }

  @Test
  void aDatabaseIsNotOpened() {
    assertThatThrownBy(() -> rehearse(InDatabase.class))
        .hasMessageContaining("could open the real database");
  }

  @Test
  void severalStateMachinesAreListed() {
    assertThatThrownBy(() -> rehearse(Shop.class, Prices.class, WithSetting.class))
        .hasMessageContainingAll("several state machines", "Shop#orders", "WithSetting");
  }
}
