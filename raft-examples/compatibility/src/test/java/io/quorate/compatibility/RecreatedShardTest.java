// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.compatibility.shards.RecreatedShard;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The client in a program of preview 4 follows its group, however long the JVM caches names. */
@Tag("nightly")
class RecreatedShardTest {
  @ParameterizedTest(name = "{1} of {2} servers at {0}")
  @CsvSource({"shop.test, 1, 1", "127.0.0.1, 3, 6"})
  void follows(String host, String voters, int servers, @TempDir Path directory) throws Exception {
    Path classes = Jars.of(ReleaseRow.named("preview-4"))
        .compile(RecreatedShard.class, directory.resolve("classes"));
    Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost shop.test\n");
    List<String> arguments = new ArrayList<>(List.of(
        "-Djdk.net.hosts.file=" + hosts,
        "-Dsun.net.inetaddr.ttl=3600",
        RecreatedShard.class.getName(),
        voters));
    for (int i = 0; i < servers; i++) {
      arguments.add(host + ":" + LoopbackPorts.reserve());
    }

    assertThat(Program.run("shards", Jars.today().with(classes), directory, arguments))
        .isEqualTo("first\nsecond");
  }
}
