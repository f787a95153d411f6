// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftNode;
import io.quorate.cli.Bank.Deposit;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import io.quorate.json.TypedCommand;
import io.quorate.model.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command {@code query}. */
@Timeout(120)
@Tag("slow")
class QueryCommandTest {
  private static final String ADDRESS = TestServers.freeAddress();

  @TempDir
  private static Path directory;

  private static RaftNode<TypedCommand<Bank, ?>, Bytes> node;

  @BeforeAll
  static void start() throws IOException {
    node = Bank.alone(Bank.transport("n1", ADDRESS), directory.resolve("n1")).start();
    node.propose(new Deposit("ann", 10)).join();
    node.propose(new Deposit("zoë", 20)).join();
    node.propose(new Deposit(Bank.HOSTILE, 1)).join();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"@type\":\"Balance\",\"account\":\"ann\",\"divisor\":2}",
        "{\"divisor\":2,\"account\":\"ann\",\"@type\":\"Balance\"}",
        "\uFEFF {\r\n\t\"account\" : \"\\u0061nn\",\r\n\t\"@type\": \"Balance\", \"divisor\": 2\r\n}\r\n"
      })
  void theSpellingMakesNoDifference(String json) {
    assertThat(query(json)).isEqualTo(new Run(0, "5\n", ""));
  }

  @Test
  @Tag("thorough")
  void theStandardInputIsUtf8InEveryLocale() throws Exception {
    String json = "\uFEFF{\"account\":\"zoë\",\r\n\"divisor\":1,\"@type\":\"Balance\"}\r\n";

    assertThat(pipe(json.getBytes(UTF_8), 0)).isEqualTo("20\n");
    assertThat(pipe("{\"@type\":\"Names\"}".getBytes(UTF_8), 0)).endsWith("\"zo\\u00eb\"]\n");
    assertThat(pipe(json.getBytes(UTF_16), 2)).contains("not UTF-8");
    assertThat(pipe(new byte[(16 << 20) + 1], 2)).contains("more than 16 MiB");
  }

  @Test
  void aRefusalHasItsOwnExitCode() {
    String json = "{\"@type\":\"Balance\",\"account\":\"bob\"}";

    assertThat(query(json).code()).isEqualTo(3);
    assertThat(query(json).out()).isEmpty();
    assertThat(query(json).err()).contains("refused: no account bob");
    assertThat(query(json, "--json").out().strip())
        .isEqualTo("{\"error\":\"refused: no account bob\",\"exitCode\":3}");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
          {"@type":"Names"                    | 2 | expected close marker for Object
          {"@type":"Other"}                   | 2 | known type ids = [Balance, Names]
          {"@type":"Deposit","amount":1}      | 2 | known type ids = [Balance, Names]
          {"account":"ann"}                   | 2 | missing type id property '@type'
          {"@type":"Balance","acount":"ann"}  | 2 | Unrecognized field "acount"
          {"@type":"Balance","divisor":"two"} | 2 | Balance["divisor"]
          {@type:Names}                       | 2 | line: 1, column: 2
          ''                                  | 2 | No content
          null                                | 2 | null is no call
          {"@type":"Balance","account":"ann"} | 1 | ArithmeticException
          """)
  void aFailureNamesItsCause(String json, int code, String cause) {
    Run run = query(json);

    assertThat(run.err()).contains(cause).doesNotContain("com.fasterxml", "[Source");
    assertThat(run.out()).isEmpty();
    assertThat(run.code()).isEqualTo(code);
  }

  @Test
  void theTextOfTheApplicationStaysText() {
    assertThat(query("{\"@type\":\"Names\"}").out()).startsWith("[\"" + Bank.ESCAPED + "\",");
    Run refused = query("{\"@type\":\"Balance\",\"account\":\"" + Bank.ESCAPED + "x\"}");
    assertThat(refused.err().strip()).contains("no account").matches("[ -~]+");
    Run unknown = query("{\"@type\":\"" + Bank.ESCAPED + "\"}");
    assertThat(unknown.err().strip()).contains("type id").matches("[ -~]+");
  }

  private static Run query(String json, String... options) {
    String[] args = new String[2 + options.length];
    args[0] = "query";
    args[1] = json;
    System.arraycopy(options, 0, args, 2, options.length);
    return Run.of(TestServers.with(ADDRESS, args));
  }

  /** Returns the output and the errors of a process that reads these bytes. */
  private static String pipe(byte[] input, int code) throws Exception {
    Path file = Files.write(Files.createTempFile(directory, "in", ""), input);
    var command = Jvm.quick()
        .running(Quorate.class, "query", "--cluster", TestServers.CLUSTER, "--server", ADDRESS)
        .redirectInput(file.toFile())
        .redirectError(Path.of(file + ".errors").toFile());
    command.environment().put("LC_ALL", "C");
    try (ChildProcess query = ChildProcess.start(command, Path.of(file + ".out"))) {
      assertThat(query.awaitExit(Await.LIMIT)).isEqualTo(code);
      return code == 0 ? query.output() : Files.readString(Path.of(file + ".errors"));
    }
  }
}
