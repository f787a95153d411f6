// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.session;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** The default label of holders, as {@code PID@HOST}. It asks no name server, which could hang. */
final class ProcessName {
  private static final int MAX_HOST_CHARS = 64;

  static final String VALUE = ProcessHandle.current().pid() + "@" + plain(host());

  private ProcessName() {}

  private static String host() {
    try {
      return Files.readString(Path.of("/proc/sys/kernel/hostname"));
    } catch (IOException _) {
      Map<String, String> variables = System.getenv();
      return variables.getOrDefault("HOSTNAME", variables.getOrDefault("COMPUTERNAME", "unknown"));
    }
  }

  private static String plain(String host) {
    String ascii = host.strip().replaceAll("[^!-~]", "?");
    return ascii.substring(0, Math.min(ascii.length(), MAX_HOST_CHARS));
  }
}
