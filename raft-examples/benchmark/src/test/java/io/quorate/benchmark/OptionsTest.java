// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "everything | everything",
        "--rounds 0 | --rounds must be from 1",
        "--slice NaN | --slice must be from",
        "--warm-up -1 | --warm-up must be from",
        "--in-flight 1,0 | --in-flight must be from 1",
        "--dir no-such-directory | is not a writable directory",
        "counts --only SOFAJRaft | is none of [leader, client]",
        "--other-build no-such.jar | does not exist",
        "--out pom.xml | cannot be a directory",
        "--report pom.xml | is not a results file"
      })
  void aWrongOptionIsNamed(String arguments, String message) {
    StringWriter errors = new StringWriter();
    int exitCode = BenchmarkMain.commandLine()
        .setErr(new PrintWriter(errors))
        .execute(arguments.split(" ", -1));
    assertThat(exitCode).isEqualTo(2);
    assertThat(errors.toString()).contains(message);
  }
}
