// SPDX-License-Identifier: Apache-2.0
package io.quorate.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

/** A headless Chromium that reaches only this machine. */
final class Browser implements AutoCloseable {
  private static final Pattern URL = Pattern.compile("(http://\\S+)\\R");

  final ChromeDriver driver;

  Browser() {
    ChromeOptions options = new ChromeOptions()
        .addArguments(
            "--headless",
            "--disable-gpu",
            "--disable-quic",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            "--disable-dev-shm-usage",
            "--no-proxy-server",
            "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
            "--hide-scrollbars");
    if (System.getProperty("user.name").equals("root")) {
      options.addArguments("--no-sandbox");
    }
    // With a given driver, Selenium Manager does not run, so nothing is downloaded or reported.
    driver = new ChromeDriver(
        new ChromeDriverService.Builder()
            .usingDriverExecutable(driverOnPath())
            .withTimeout(Await.LIMIT)
            .build(),
        options);
    resize(1280, 800, 1);
  }

  private static File driverOnPath() {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
        .map(directory -> new File(directory, "chromedriver"))
        .filter(File::canExecute)
        .findFirst()
        .orElseThrow(() ->
            new IllegalStateException("chromedriver is not on the PATH: run .ci/install browser"));
  }

  /** Opens the address that a process prints. */
  void open(ChildProcess tool) {
    String output = Await.value(tool::output, URL.asPredicate());
    driver.get(URL.matcher(output).results().findFirst().orElseThrow().group(1));
  }

  /** Returns the text of all matching elements. One script reads it, so no refresh interferes. */
  String text(String selector) {
    return (String) driver.executeScript(
        "return [...document.querySelectorAll(arguments[0])].map(e => e.textContent).join('|')",
        selector);
  }

  /** Waits until the text of some elements contains a pattern, and returns the match. */
  String await(String selector, String regex) {
    Pattern pattern = Pattern.compile(regex);
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
    while (System.nanoTime() - deadline < 0) {
      Matcher found = pattern.matcher(text(selector));
      if (found.find()) {
        return found.group();
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
    }
    throw new AssertionError(selector + " lacks " + regex + " in:\n"
        + driver.executeScript("return document.body.innerText"));
  }

  long number(String expression) {
    return ((Number) driver.executeScript("return " + expression)).longValue();
  }

  void click(String selector) {
    driver.findElement(By.cssSelector(selector)).click();
  }

  /** Checks that the page fits a phone. With {@code -Dscreenshots}, saves it in four forms. */
  void inspect(String state) throws IOException {
    for (int width : List.of(390, 1280)) {
      resize(width, 800, 1);
      assertThat(number("document.documentElement.scrollWidth")).as(state).isEqualTo(width);
      if (Boolean.getBoolean("screenshots")) {
        for (String theme : List.of("dark", "light")) {
          save(
              Path.of("target", "screenshots", state + "-" + theme + "-" + width + ".png"),
              theme,
              width,
              1);
        }
      }
    }
  }

  /** Saves the whole page as a PNG. */
  void save(Path file, String theme, int width, double scale) throws IOException {
    driver.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", theme))));
    resize(width, number("document.body.offsetHeight"), scale);
    Files.createDirectories(file.getParent());
    Files.write(file, driver.getScreenshotAs(OutputType.BYTES));
  }

  void resize(int width, long height, double scale) {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", scale, "mobile", false));
  }

  @Override
  public void close() {
    driver.quit();
  }
}
