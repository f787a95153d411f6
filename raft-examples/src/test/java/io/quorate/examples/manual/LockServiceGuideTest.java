// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.cli.Quorate;
import io.quorate.examples.CodeBlocks;
import io.quorate.examples.Programs;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.RaftProperties;
import io.quorate.transport.netty.tool.ToolProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Follows the guide to the lock service. */
class LockServiceGuideTest {
  static final Page GUIDE = Page.named("docs/operate/lock-service.md");

  @TempDir
  private Path directory;

  @Test
  @Tag("thorough")
  @DisabledOnOs(OS.WINDOWS)
  void aWriteOfTheClientSurvivesTheReplacementAndTheRestore() throws Exception {
    assumeTrue(Programs.isInstalled("curl"), "needs curl");
    List<String> written = GUIDE.shellLines();
    List<String> lines = new ArrayList<>(List.of(
        "cp raft-transport-netty/cli/target/quorate.jar .",
        "cat > Billing.java <<END\n" + CodeBlocks.shownBy(GUIDE.toString()).get(0) + "END"));
    lines.addAll(written);
    lines.addAll(written.subList(
        written.indexOf("for i in 1 2 3; do"), written.indexOf("quorate status --group 1")));
    lines.add("quorate map get invoices next > restored");

    new Terminal(directory)
        .run(lines.stream()
            .map(line -> line.replace("--dev", "--dev --set transport.listen=127.0.0.1:7100"))
            .map(line -> line.matches("quorate (status|map|member).*")
                ? GuideCommandsTest.retried(line)
                : line)
            .toList());

    assertThat(directory.resolve("restored")).hasContent("4711");
    assertThat(directory.resolve("output"))
        .content()
        .contains(find("```text\n([^`]*)", GUIDE.file()))
        .containsPattern("my token is \\d+");
  }

  @Test
  void theManifestHasValidArgumentsAndSettings() throws IOException {
    Path manifest = GUIDE.file().resolveSibling("lock-service.yaml");
    String[] arguments = find("args:\n((?: +- .*\n)+)", manifest)
        .lines()
        .map(line -> line.replaceFirst(" +- ", "")
            .replace("$(POD)", "locks-0")
            .replace("$(NAMESPACE)", "shop"))
        .toArray(String[]::new);
    Map<String, String> overrides = new CommandLine(Quorate.class)
        .parseArgs(arguments)
        .subcommand()
        .matchedOptionValue("--set", Map.of());
    Path file = Files.writeString(
        directory.resolve("settings"), find("properties: \\|\n((?: .*\n)+)", manifest));

    ToolProperties values = ToolProperties.of(RaftProperties.load(file, overrides));

    assertThat(values.demandsTls()).isTrue();
    assertThat(values.dataDirectory()).isEqualTo(Path.of("/data"));
    assertThat(NodeAddress.parseSeeds(overrides.get("seeds"))).containsKey(values.id());
  }

  @Test
  void theImageKeepsTheJarWhereReleasedManifestsRunIt() {
    assertThat(find("COPY quorate.jar (.*)", GUIDE.file())).isEqualTo("/app/");
    assertThat(find("- -jar\n +- (.*)", GUIDE.file().resolveSibling("lock-service.yaml")))
        .isEqualTo("/app/quorate.jar");
  }

  @Test
  void theManifestUsesTheAotCacheOfTheImage() {
    String cache =
        find("RUN java -XX:\\+UseCompactObjectHeaders -XX:AOTCacheOutput=(\\S+)", GUIDE.file());
    assertThat(GUIDE.file().resolveSibling("lock-service.yaml"))
        .content()
        .contains("- -XX:+UseCompactObjectHeaders", "- -XX:AOTCache=" + cache + "\n");
  }

  private static String find(String regex, Path file) {
    return Page.groups(Pattern.compile(regex), Repository.read(file)).get(0);
  }
}
