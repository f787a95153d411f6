// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.properties;

import io.quorate.text.FileErrors;
import io.quorate.text.UserInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * Reads a properties file. It refuses what {@link Properties} would silently turn into another
 * value, because a server with a wrong data directory begins without its data.
 */
final class PropertiesFile {
  private static final int MAX_BYTES = 1 << 20;

  /** A backslash that is no escape which {@link Properties#store} writes, as in a Windows path. */
  private static final Pattern LOST_BACKSLASH =
      Pattern.compile("\\\\(?![ :=#!]|u\\p{XDigit}{4}|$)");

  private static final Pattern TRAILING_COMMENT = Pattern.compile("\\s#");

  private PropertiesFile() {}

  /** Returns the names and values in their order, including repeated names. */
  static List<Map.Entry<String, String>> read(Path file) throws IOException {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(MAX_BYTES + 1);
    } catch (IOException e) {
      throw FileErrors.explain(file, e);
    }
    if (bytes.length > MAX_BYTES) {
      throw new IllegalArgumentException("it has more than 1 MiB, so it is no file of settings");
    }
    List<Map.Entry<String, String>> entries = new ArrayList<>();
    StringBuilder property = new StringBuilder();
    int number = 0;
    // The empty line ends a last property that has a backslash at its end.
    for (String raw :
        (new String(bytes, StandardCharsets.UTF_8) + "\n\n").lines().toList()) {
      String line = UserInput.strip(raw);
      number++;
      if (property.isEmpty() && (line.startsWith("#") || line.startsWith("!"))) {
        continue;
      }
      String unescaped = line.replace("\\\\", "/");
      check(unescaped, number);
      property.append(line.replace('\u00A0', ' ')).append('\n');
      if (!unescaped.endsWith("\\")) {
        Properties one = new Properties();
        one.load(new StringReader(property.toString()));
        one.forEach((name, value) -> entries.add(Map.entry((String) name, (String) value)));
        property.setLength(0);
      }
    }
    return entries;
  }

  private static void check(String line, int number) {
    if (line.contains("\0") || line.contains("\uFFFD")) {
      throw new IllegalArgumentException(
          "line " + number + " is not text in UTF-8: save the file in that encoding");
    }
    if (LOST_BACKSLASH.matcher(line).find()) {
      throw new IllegalArgumentException(
          "line " + number + " has a single backslash, which would be lost: write / or \\\\");
    }
    if (TRAILING_COMMENT.matcher(line).find()) {
      throw new IllegalArgumentException("line " + number + " has a comment behind the value:"
          + " move it to a line of its own, or write \\# if it belongs to the value");
    }
  }
}
