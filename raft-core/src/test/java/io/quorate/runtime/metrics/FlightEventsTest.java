// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.metrics;

import static io.quorate.runtime.SteppedNode.CONFIG;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.context.NodeEvent;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The events in a recording of the JDK's flight recorder. */
@Tag("slow")
class FlightEventsTest {
  @Test
  @DisplayName("a recording contains each kind of event, with its figures")
  void recording(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("test.jfr");
    try (Recording recording = new Recording()) {
      recording.start();
      run();
      recording.stop();
      recording.dump(file);
    }
    Map<String, List<RecordedEvent>> events = new TreeMap<>();
    for (RecordedEvent event : RecordingFile.readAllEvents(file)) {
      String name = event.getEventType().getName();
      if (name.startsWith("io.quorate.")) {
        events.computeIfAbsent(name, key -> new ArrayList<>()).add(event);
      }
    }

    assertThat(events)
        .containsOnlyKeys(
            "io.quorate.Commit",
            "io.quorate.Election",
            "io.quorate.Snapshot",
            "io.quorate.Stall",
            "io.quorate.Sync");
    assertThat(events.get("io.quorate.Commit"))
        .anyMatch(event -> event.getInt("commands") == 2
            && event.getLong("entries") == 2
            && event.getDuration("longest").toMillis() == 2);
    assertThat(events.get("io.quorate.Sync")).anyMatch(event -> event.getInt("entries") == 2);
    assertThat(events.get("io.quorate.Election"))
        .singleElement()
        .matches(event -> event.getString("leader").equals("a"));
    assertThat(events.get("io.quorate.Snapshot")).allMatch(event -> event.getLong("bytes") > 0);
    assertThat(events.get("io.quorate.Stall"))
        .singleElement()
        .matches(event -> event.getLong("index") == 17);
  }

  private static void run() {
    SteppedNode node = new SteppedNode(CONFIG, MemorySnapshotStore.create(), new StateMachine<>() {
      @Override
      public String apply(Entry<String> entry) {
        return "";
      }

      @Override
      public Capture snapshot() {
        return out -> {};
      }

      @Override
      public void restore(InputStream in) {
        throw new UnsupportedOperationException("no test restores this state");
      }
    });
    node.leading();
    node.storage.duringWrites(() -> node.workers.stall(2_000_000));
    node.propose("x");
    node.propose("y");
    node.workers.runAll();
    CompletableFuture<?> snapshot = node.node.snapshot();
    node.workers.runAll();
    assertThat(snapshot).isCompleted();
    new ElectionMeter("a", node.workers).on(new NodeEvent.ApplyStalled(17, null));
  }
}
