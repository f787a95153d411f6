// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples;

import io.quorate.fixtures.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.util.regex.Pattern;

/** The programs of this machine that the commands of the manual need. */
public final class Programs {
  private Programs() {}

  public static boolean hasOpenSsl3() throws IOException {
    if (!isInstalled("openssl")) {
      return false;
    }
    try (ChildProcess openssl = ChildProcess.piped(
        new ProcessBuilder("openssl", "version"), ProcessBuilder.Redirect.DISCARD)) {
      return String.valueOf(openssl.line()).matches("OpenSSL [3-9].*");
    }
  }

  public static boolean isInstalled(String program) {
    return Pattern.compile(File.pathSeparator)
        .splitAsStream(System.getenv().getOrDefault("PATH", ""))
        .anyMatch(folder -> new File(folder, program).canExecute());
  }
}
