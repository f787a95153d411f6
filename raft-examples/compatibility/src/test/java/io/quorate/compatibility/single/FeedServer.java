// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.single;

import io.quorate.Codec;
import io.quorate.DurableStateMachine;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.StatePosition;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;

/**
 * A database without keys. It proposes the given number of failing commands, and prints how many of
 * them its change feed shows. If it has proposed any, it then crashes.
 */
public final class FeedServer implements DurableStateMachine<Boolean, Boolean> {
  private static final Path POSITION = Path.of("position");

  private FeedServer() {}

  public static void main(String[] args) throws IOException {
    int failures = Integer.parseInt(args[0]);
    NodeId id = NodeId.of("n1");
    Codec<Boolean> codec = Codec.of(
        works -> Codec.utf8().encode(works.toString()), bytes -> Boolean.valueOf(bytes.toUtf8()));
    var builder = RaftNode.builder(new FeedServer(), codec)
        .transport(new MemoryNetwork().transport(id))
        .config(RaftConfig.builder().electionTimeout(Duration.ofMillis(300)).build())
        .dataDirectory(Path.of("data"));
    try (var node = (failures > 0 ? builder.bootstrap(List.of(id)) : builder.restart()).start()) {
      for (int i = 0; i < failures; i++) {
        node.propose(false, Duration.ofMinutes(1))
            .handle((applied, failure) -> true)
            .join();
      }
      long last = node.propose(true, Duration.ofMinutes(1)).join().index();
      long shown = 0;
      for (long next = 1; next <= last; ) {
        var page = node.changes(next).join();
        shown += page.entries().stream().filter(entry -> !entry.command()).count();
        next = page.next();
      }
      System.out.println(shown);
      if (failures > 0) {
        Runtime.getRuntime().halt(0);
      }
    }
  }

  @Override
  public Boolean apply(Entry<Boolean> entry) {
    if (!entry.command()) {
      throw new IllegalArgumentException("this command fails");
    }
    return true;
  }

  @Override
  public StatePosition position() throws IOException {
    return Files.exists(POSITION)
        ? StatePosition.fromBytes(Files.readAllBytes(POSITION))
        : StatePosition.NONE;
  }

  @Override
  public void endBatch(StatePosition position) throws IOException {
    Path draft = Files.write(Path.of("draft"), position.toBytes());
    Files.move(draft, POSITION, StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public void sync() {}

  @Override
  public Capture snapshot(StatePosition position) {
    return out -> {};
  }

  @Override
  public void restore(InputStream in, StatePosition position) throws IOException {
    endBatch(position);
  }
}
