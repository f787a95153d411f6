// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicBoolean;

/** The release of this library, which the property {@code quorate.release} of the build names. */
public final class Release {
  /** The name, or "unknown" if a repackaged application has lost the library's resources. */
  public static final String NAME = read();

  private static final AtomicBoolean IS_LOGGED = new AtomicBoolean();

  private Release() {}

  /** Logs the name when the first server or client of this process starts. */
  public static void logOnce() {
    if (!SafeLogger.isRedirected() && !IS_LOGGED.getAndSet(true)) {
      SafeLogger.of(Release.class).info("Quorate {}", NAME);
    }
  }

  /** Reads a resource, because the manifest does not survive in a shaded jar. */
  private static String read() {
    try (InputStream in = Release.class.getResourceAsStream("release.txt")) {
      return in == null ? "unknown" : new String(in.readAllBytes(), UTF_8).strip();
    } catch (IOException _) {
      return "unknown";
    }
  }
}
