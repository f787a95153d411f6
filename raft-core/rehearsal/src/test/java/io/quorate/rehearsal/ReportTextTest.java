// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Entry;
import io.quorate.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a report says first about two states in JSON. */
@Tag("slow")
class ReportTextTest {
  /** Keeps the last command as a status. The system property {@code status} replaces "b". */
  static final class Job implements StateMachine<String, Boolean> {
    private static final String STATUS = System.getProperty("status", "b");

    private String status = "";

    @Override
    public Boolean apply(Entry<String> entry) {
      status = entry.command().equals("b") ? STATUS : entry.command();
      return true;
    }

    @Override
    public long digest() {
      return status.hashCode() + 1L;
    }

    @Override
    public Capture snapshot() {
      String json = "{\"job\":{\"status\":\"" + status + "\"}}";
      return out -> out.write(json.getBytes(UTF_8));
    }

    @Override
    public void restore(InputStream in) throws IOException {
      status = new String(in.readAllBytes(), UTF_8).replaceAll(".*:\"(.*)\".*", "$1");
      if (status.equals("NEW") && !STATUS.equals("NEW")) {
        String message = "no constant NEW\n at [Source: REDACTED (`X` disabled); line: 1] (in Job)";
        throw new IllegalStateException("cannot read: " + message, new IOException(message));
      }
    }
  }

  @TempDir
  Path data;

  private static Release release(String status) {
    return Release.ofThisJvm()
        .stateMachine(Job.class.getName())
        .codec("io.quorate.Codec#utf8")
        .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dstatus=" + status);
  }

  private List<String> linesAbout(String status) throws IOException {
    Servers.writeLog(data, "a", "b", "c");
    RehearsalReport report = Rehearsal.of(data).run(release("b"), release(status));
    return report.problems().get(0).toString().lines().toList();
  }

  @Test
  void beginsWithThePath() throws IOException {
    assertThat(linesAbout("x").get(0))
        .startsWith("Entry 2 ")
        .endsWith("): the states differ at $.job.status, which is \"b\" in the old release and"
            + " \"x\" in the new one.");
  }

  @Test
  void namesAFailedRestoreOnceAndWithoutGuesses() throws IOException {
    List<String> lines = linesAbout("NEW");

    assertThat(lines.get(0)).contains("$.job.status");
    assertThat(lines.get(1))
        .startsWith("  The old release cannot restore")
        .containsOnlyOnce("no constant NEW (in Job)");
    assertThat(lines).noneMatch(line -> line.matches(".*(REDACTED|deterministic).*"));
  }
}
