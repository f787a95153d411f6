// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.fixtures.Jvm;
import io.quorate.fixtures.Steady;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The costly classes that a new JVM must not load before its first write. */
@Tag("slow")
class LeanStartTest {
  private static final String CLASSES = "classes.log";

  @Test
  @DisplayName("a start needs no descriptors and no flight recorder, but a later recording works")
  @Tag("thorough")
  void defersCostlyClasses(@TempDir Path home) throws Exception {
    Jvm.run(
        LeanStartTest.class,
        "-Xlog:class+load:file=" + home.resolve(CLASSES),
        "-Dhome=" + home,
        "-Daddresses=" + LoopbackPorts.reserveAddress() + "," + LoopbackPorts.reserveAddress());
  }

  /** Runs in the new JVM, whose exit code tells whether an assertion has failed. */
  public static void main(String[] args) throws IOException {
    String home = System.getProperty("home");
    Path classes = Path.of(home, CLASSES);
    var leader = start(home, List.of(System.getProperty("addresses").split(",", -1)));
    leader.propose("first").join();
    assertThat(costlyClasses(classes)).isEmpty();

    assertThat(recordWrites(leader, Path.of(home, "late.jfr")))
        .contains("io.quorate.Sync", "io.quorate.Commit");
    assertThat(costlyClasses(classes)).isNotEmpty();
  }

  private static List<String> costlyClasses(Path log) throws IOException {
    return Files.readAllLines(log).stream()
        .filter(line -> line.contains("jdk.jfr.internal.MetadataRepository ")
            || line.contains("DescriptorProtos$FileDescriptorProto "))
        .toList();
  }

  private static RaftNode<String, String> start(String home, List<String> addresses)
      throws IOException {
    StateMachine<String, String> stateless = entry -> "";
    List<RaftNode<String, String>> nodes = new ArrayList<>();
    for (String address : addresses) {
      NodeId id = NodeId.of("n" + nodes.size());
      nodes.add(RaftNode.builder(stateless, Codec.utf8())
          .transport(NettyTransport.builder("start", id).listen(address).build())
          .dataDirectory(Path.of(home, id.value()))
          .config(Steady.CONFIG)
          .seeds(NodeAddress.parseSeeds("n0=" + addresses.get(0) + ",n1=" + addresses.get(1)))
          .start());
    }
    return Steady.elect(nodes);
  }

  private static List<String> recordWrites(RaftNode<String, String> leader, Path file)
      throws IOException {
    try (Recording recording = new Recording()) {
      recording.start();
      // The event of a batch may end after its result, but before the next batch.
      leader.propose("second").join();
      leader.propose("third").join();
      recording.stop();
      recording.dump(file);
    }
    return RecordingFile.readAllEvents(file).stream()
        .map(event -> event.getEventType().getName())
        .toList();
  }
}
