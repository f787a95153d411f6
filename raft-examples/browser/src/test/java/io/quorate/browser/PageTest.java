// SPDX-License-Identifier: Apache-2.0
package io.quorate.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Quorate;
import io.quorate.examples.counter.CounterMain;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

@Timeout(value = 10, unit = TimeUnit.MINUTES)
class PageTest {
  private static final String WHOLE = "is serving.*can lose 1 more server";
  private static final String MARKUP = "<img src=x onerror=\"document.title='run'\">";

  private static Browser page;

  @TempDir
  Path directory;

  @BeforeAll
  static void openBrowser() {
    page = new Browser();
  }

  @AfterAll
  static void closeBrowser() {
    if (page != null) {
      page.close();
    }
  }

  private static String serverThatIs(String role) {
    return page.await(".server .name", "n\\d(?= · " + role + ")");
  }

  private static String barOf(String server) {
    return "[data-server=" + server + "]";
  }

  @Test
  void showsOneFaultAfterTheOther() throws Exception {
    try (ShownCluster cluster = new ShownCluster(directory, 1)) {
      onlyThePageNeedsTheHttpServer(cluster);
      page.open(cluster.tool(Jvm.quick(), "ui"));
      page.await("h1", WHOLE);
      page.await("#facts", "Identity [0-9a-f]{32}");
      assertThat(cluster.process("n1").output())
          .contains("the data directory is " + directory.resolve("n1"), "starts with an empty log");
      oldDataIsNeverHealthy();
      aLaggingFollower(cluster);
      aPausedFollower(cluster);
      aKilledLeader(cluster);
      aToolThatStartsLate(cluster);
      aLostQuorum(cluster);
      aToolThatHangsAndEnds(cluster);
    }
  }

  private void oldDataIsNeverHealthy() {
    Object levels = page.driver.executeScript("""
        const {judge, STALE_MILLIS} = await import('./freshness.js');
        const well = {cluster: 'x', level: 'good', time: 9000, answeredAt: 9000};
        return [
          judge(well, STALE_MILLIS, false),
          judge(well, STALE_MILLIS + 1, false),
          judge(well, 0, true),
          judge({...well, level: 'unknown', answeredAt: 2000}, 1000, false),
          judge(null, 0, true),
        ].map(verdict => `${verdict.level}: ${verdict.age}`);
        """);
    assertThat(levels)
        .isEqualTo(List.of(
            "good: Live",
            "unknown: Data is 4 s old",
            "unknown: Data is 0 s old",
            "unknown: Data is 8 s old",
            "unknown: No data"));
  }

  private void aLaggingFollower(ShownCluster cluster) throws IOException {
    String follower = serverThatIs("follower");
    cluster.process(follower).send("slow true");
    page.await(barOf(follower) + ".warn", "lag [1-9]");
    page.await("#findings", follower + " (is seconds behind|needs .* to apply its backlog)");
    page.inspect("lagging-follower");
    cluster.process(follower).send("slow false");
  }

  private void aPausedFollower(ShownCluster cluster) throws Exception {
    String follower = serverThatIs("follower");
    cluster.signal(follower, "STOP");
    page.await(barOf(follower), "silent for");
    page.await(".picture", "not heard");
    page.await("#findings", "paused");
    page.await(".rate strong", "^[1-9]");
    cluster.signal(follower, "CONT");
    page.await("h1", WHOLE);
  }

  private void aKilledLeader(ShownCluster cluster) throws IOException {
    String leader = serverThatIs("leader");
    cluster.process(leader).close();
    page.await("#events", "took over from " + leader);
    page.await("#findings", leader + " does not answer.*Nothing listens");
    page.await("h1", "is serving, but cannot lose another server");
    page.inspect("killed-leader");
    cluster.start(leader);
    page.await("h1", WHOLE);
    assertThat(cluster.process(leader).output()).contains("replays the entries 1 to ");
  }

  /** The new tool has the same port, and so only another token. */
  private void aToolThatStartsLate(ShownCluster cluster) throws IOException {
    String follower = page.await(".server .name", "n[23](?= · follower)");
    cluster.process(follower).close();
    page.await(barOf(follower), "silent for ([4-9]|\\d\\d) s");
    String port = "" + page.number("Number(location.port)");
    cluster.process("ui").close();
    ChildProcess next = cluster.tool(Jvm.quick(), "ui", "--port=" + port);
    page.await(".stale h1", "This address is outdated");
    page.open(next);
    String silence = page.await(barOf(follower), "(?<=silent for at least )\\d+");
    assertThat(Integer.parseInt(silence)).isGreaterThanOrEqualTo(4);
    cluster.start(follower);
    page.await("h1", WHOLE);
  }

  /** The tool was given only the address of n1. */
  private void aLostQuorum(ShownCluster cluster) throws IOException {
    cluster.process("n1").close();
    cluster.process("n2").close();
    page.await("h1", "is not serving: a quorum needs 2 of 3 voters, and it has 1");
    page.inspect("lost-quorum");
    cluster.process("n3").close();
    page.await("h1", "no server answers");
    page.await("#headline:has(.bad)", "no server answers");
    page.await(".finding.bad .kind", "^(no-answer\\|?){3}$");
    page.await("#age", "Data is \\d+ s old");
    page.inspect("silent-cluster");
    cluster.start("n2");
    cluster.start("n3");
    page.await("#events", "Writes paused for about");
    page.await("h1", "is serving");
  }

  private void aToolThatHangsAndEnds(ShownCluster cluster) throws Exception {
    cluster.signal("ui", "STOP");
    page.await("h1", "is unknown");
    page.await("#age", "Data is ([7-9]|\\d\\d) s old");
    cluster.signal("ui", "CONT");
    page.await("#events", "This tool did not watch for");
    page.await(".lane.unknown", "Not watched for");
    page.await(".rate strong", "^\\d");
    assertThat(page.number(
            "document.querySelector('.rate .line').getAttribute('d').split('M').length - 1"))
        .as("parts of the line")
        .isGreaterThan(1);
    page.await("h1", "is serving");
    cluster.process("ui").close();
    page.await(".stale h1", "is unknown: quorate ui does not answer");
    page.await("#age", "Data is [1-9]\\d* s old");
    page.inspect("ended-tool");
  }

  @Test
  void startsBeforeItsServerAndNoticesThatItWasReplaced() throws Exception {
    String address = LoopbackPorts.reserveAddress();
    ProcessBuilder server =
        Jvm.quick().running(Quorate.class, "server", "--dev", "--set=transport.listen=" + address);
    try (ChildProcess tool = ChildProcess.start(
        Jvm.quick().running(Quorate.class, "ui", "--cluster=development", "--server=" + address),
        directory.resolve("ui.log"))) {
      page.open(tool);
      page.await(".finding.bad", Pattern.quote(address) + " does not answer");
      try (ChildProcess first = ChildProcess.start(server, directory.resolve("first.log"))) {
        page.await("header", "(?s)is serving.*Identity");
        assertThat(first.output()).contains("NOT FOR PRODUCTION");
      }
      page.await("h1", "no server answers");
      try (ChildProcess second = ChildProcess.start(server, directory.resolve("second.log"))) {
        page.await("h1", "was replaced by another cluster");
        page.await("#events", "The cluster was replaced");
        assertThat(page.text(".finding .kind")).as(second.output()).isEqualTo("replaced");
        assertThat(page.text("#events li:first-child")).doesNotContain("All is well");
      }
    }
  }

  @Test
  void showsAThousandGroupsAndTheirLocks() throws Exception {
    try (ShownCluster cluster = new ShownCluster(directory, 1_000)) {
      page.open(cluster.tool(Jvm.quick(), "ui"));
      page.await("#facts", "([5-9]\\d\\d|1,000) groups");
      page.await("header", "(?s)" + WHOLE + ".*1,000 groups");
      assertThat(page.number("document.querySelectorAll('button.cell').length")).isEqualTo(1_000);
      aLockWhoseNameIsMarkup(cluster);

      cluster.process("n1").send("close 617");
      cluster.process("n2").send("close 617");
      page.await("h1", "is not serving in group 617");
      page.await(".cell[data-group='617']", "×");
      page.await("#servers h2", "group 617$");
      page.inspect("many-groups");

      // Without servers, no cell moves to another leader between the search and the click.
      ShownCluster.IDS.forEach(id -> cluster.process(id).close());
      page.await("h1", "down: no server answers");
      page.click(".cell[data-group='42']");
      page.await("#servers h2", "group 42$");
      page.driver.switchTo().activeElement().sendKeys(Keys.ARROW_RIGHT);
      page.await("#servers h2", "group 43$");
    }
  }

  @Test
  void longNamesAndALostQuorumFitTheFirstScreen() throws Exception {
    List<String> ids =
        IntStream.range(0, 5).mapToObj(i -> "order-coordinator-" + i).toList();
    try (ShownCluster cluster = new ShownCluster(directory, 2, ids)) {
      page.open(cluster.tool(Jvm.quick(), "ui"));
      page.await("header", "(?s)can lose 2 more servers.*2 groups");
      page.await(".server .name", "^…-0 · ");
      page.inspect("long-names");
      assertThat(page.number("document.querySelector('.picture').getBoundingClientRect().bottom"))
          .isLessThan(800);
      page.click(".cell[data-group='1']");
      page.await("#servers h2", "group 1$");
      page.driver.findElement(By.id("choice")).sendKeys(Keys.BACK_SPACE, "00");
      page.await("#servers .head", "group 0It is serving");
      page.click(".cell[data-group='1']");
      page.await("#servers h2", "group 1$");

      ids.subList(2, 5).forEach(id -> cluster.process(id).close());
      page.await(".finding.warn", "1 other server knows no leader");
      page.await(".finding.bad .kind", "^(no-answer\\|?){3}$");
      page.driver.findElement(By.tagName("summary")).sendKeys(Keys.ENTER);
      page.await("#locks", "a quorum needs 3 of 5 voters");
      page.inspect("long-names-no-quorum");
    }
  }

  private void onlyThePageNeedsTheHttpServer(ShownCluster cluster) throws Exception {
    Jvm small = Jvm.quick("--limit-modules=java.se,jdk.unsupported");
    assertThat(cluster.tool(small, "ui").awaitExit(Await.LIMIT)).isOne();
    assertThat(cluster.process("ui").output()).contains("needs the module jdk.httpserver");
    Await.value(cluster.tool(small, "status")::output, output -> output.contains("SERVER"));
  }

  private void aLockWhoseNameIsMarkup(ShownCluster cluster) throws IOException {
    for (String id : ShownCluster.IDS) {
      cluster.process(id).send("lock " + MARKUP);
      cluster.process(id).send("campaign host-" + id);
      assertThat(cluster.process(id).output()).doesNotContain("list the locks");
    }
    page.driver.findElement(By.tagName("summary")).sendKeys(Keys.ENTER);
    page.await("#locks td", Pattern.quote(MARKUP + "|handle|<b>worker</b>|2|"));
    page.await("#locks td", "billing\\|election\\|host-n");
    assertThat(page.number("document.querySelectorAll('#locks img, #locks b').length"))
        .isZero();
    page.await("#findings", "2 wait for.*If the holder has crashed");
    page.driver.navigate().refresh();
    page.await("#findings", Pattern.quote("--group 1 '" + MARKUP.replace("'", "'\\''") + "' "));
    page.resize(667, 375, 1);
    assertThat(
            page.number(
                "Math.min(...[...document.querySelectorAll('td:first-child')].map(e => e.offsetWidth))"))
        .isGreaterThan(500);
    assertThat(page.driver.getTitle()).startsWith("orders");
    page.inspect("locks");
  }

  /** With {@code -Dscreenshots}, this test also makes the pictures of the manual. */
  @Test
  void theDemoObeysItsUser() throws Exception {
    ProcessBuilder command = Jvm.quick("-Djava.io.tmpdir=" + directory)
        .running(
            CounterMain.class, "demo", "--rate=100", "--ui", System.getProperty("java.class.path"));
    try (ChildProcess demo = ChildProcess.start(command, directory.resolve("demo.log"))) {
      page.open(demo);
      page.await("h1", WHOLE);
      String leader = serverThatIs("leader");
      letTheTimelineFill();
      demo.send("kill n9");
      demo.send("kill " + leader);
      page.await(barOf(leader), "silent for");
      letTheTimelineFill();
      saveForTheManual("failover", "light");
      demo.send("start " + leader);
      page.await("h1", WHOLE);
      letTheTimelineFill();
      saveForTheManual("cluster", "light");
      saveForTheManual("cluster-dark", "dark");
      page.inspect("healthy");
      demo.send("quit");
      assertThat(demo.awaitExit(Await.LIMIT)).as(demo.output()).isZero();
      page.await("h1", "quorate ui does not answer");
    }
  }

  private static void letTheTimelineFill() throws InterruptedException {
    Thread.sleep(Boolean.getBoolean("screenshots") ? 12_000 : 0);
  }

  private static void saveForTheManual(String name, String theme) throws IOException {
    if (Boolean.getBoolean("screenshots")) {
      page.save(Path.of("../../docs/images", name + ".png"), theme, 1280, 1.5);
    }
  }
}
