// SPDX-License-Identifier: Apache-2.0
package io.quorate.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Follows "Your second release" in the manual. */
@Tag("slow")
class SecondReleaseTest {
  @Test
  @DisplayName("rehearsal, rollout, rollback, rollout and the new version fail no request")
  @DisabledOnOs(OS.WINDOWS)
  @Timeout(value = 15, unit = TimeUnit.MINUTES) // It starts twelve servers.
  void followsTheManual(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
      throws Exception {
    List<String> steps = Manual.blocks("sh");
    assertThat(steps).hasSize(4);
    String rollout = steps.get(1);
    String rollback = steps.get(2);
    try (Manual manual = new Manual(directory)) {
      manual.run("raft-examples/jobs/servers deploy raft-examples/jobs/target/jobs.jar 1 2 3");
      try (Load load = new Load(manual)) {
        load.awaitRounds(3);
        assertThat(manual.run(steps.get(0))).contains("No problem").doesNotContain("sample");
        for (String step : List.of(rollout, rollback, rollout, steps.get(3))) {
          manual.run(step);
          load.awaitRounds(2);
        }
        load.finish();

        assertThat(storedJobs(load))
            .containsExactlyInAnyOrderElementsOf(load.acknowledged.entrySet());
        usesTheNewCommands(load);
      }
    }
  }

  private static List<Map.Entry<String, Long>> storedJobs(Load load) throws Exception {
    List<Map.Entry<String, Long>> all = new ArrayList<>();
    for (int before = -1; all.size() > before; ) {
      before = all.size();
      long after = all.isEmpty() ? 0 : all.get(before - 1).getValue();
      for (JsonNode job : load.send(0, "/jobs?after=" + after, null, "none")) {
        all.add(Map.entry(job.at("/spec/payload").asString(), job.get("id").asLong()));
      }
    }
    return all;
  }

  private static void usesTheNewCommands(Load load) throws Exception {
    String delayed = Http.submit("mail", "later", 1).replace("}", ",\"delay\":\"PT1H\"}");
    assertThat(load.send(0, "/jobs", delayed, "later").get("status").asString())
        .isEqualTo("SCHEDULED");

    long id =
        load.send(0, "/jobs", Http.submit("mail", "now", 1), "now").get("id").asLong();
    load.send(1, "/claim", "{\"queue\":\"mail\",\"worker\":\"w\",\"lease\":\"PT0.001S\"}", "mail");
    load.send(1, "/jobs/" + id + "/end", null, "none");
    JsonNode retried = load.send(2, "/retry", "{\"job\":" + id + "}", "none");
    assertThat(retried.get("status").asString()).isEqualTo("READY");
    assertThat(retried.get("retries").asInt()).isEqualTo(1);
  }
}
