// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "everything | everything is not a part. The parts are usual-tls, usual-zones,",
        "open everything | everything is not a part",
        "--everything | Unknown option",
        "--rounds 0 | --rounds must be from 1",
        "--slice NaN | --slice must be from",
        "--warm-up -1 | --warm-up must be from",
        "--rewarm -1 | --rewarm must be from",
        "--in-flight 1,0 | --in-flight must be from 1",
        "--size 0 | --size must be from 1",
        "--offered 0 | --offered must be from 1",
        "busy-groups --skip main | without a rate",
        "--dir no-such-directory | is not a writable directory",
        "groups --only SOFAJRaft | is none of [Quorate, control]",
        "--other-build no-such.jar | does not exist",
        "--out pom.xml | cannot be a directory",
        "--report no-such.csv | does not exist",
        "--report . | is not a readable file",
        "--report pom.xml | is not a results file"
      })
  void aWrongOptionIsNamed(String arguments, String message) {
    StringWriter errors = new StringWriter();
    int exitCode = BenchmarkMain.commandLine()
        .setErr(new PrintWriter(errors))
        .execute(arguments.split(" ", -1));
    assertThat(exitCode).isEqualTo(2);
    assertThat(errors.toString()).contains(message).doesNotContain("Exception");
  }

  @Test
  void aReportExplainsItselfAndNamesItsPlots(@TempDir Path out) throws IOException {
    Path file = Files.writeString(out.resolve("results.csv"), """
        part,load,round,candidate,kept,offered,rate,failed,p50_millis,p99_millis
        open,low,1,Quorate,true,300,300,0,1,2
        """);
    StringWriter text = new StringWriter();
    int exitCode = BenchmarkMain.commandLine()
        .setOut(new PrintWriter(text))
        .setErr(new PrintWriter(text))
        .execute("--report=" + file, "--out=" + out);
    assertThat(exitCode).isZero();
    assertThat(text.toString()).contains("## Legend", out.resolve("open.svg").toString());
  }
}
