// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.map;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.cli.console.Output;
import io.quorate.cli.console.UsageException;
import io.quorate.model.Bytes;
import io.quorate.text.Printable;
import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The printable form of any bytes: text, with two backslashes for one and {@code \xNN} for a byte.
 */
final class Escapes {
  private static final Pattern ESCAPE = Pattern.compile("\\\\(\\\\|x\\p{XDigit}{2})?");
  private static final HexFormat HEX = HexFormat.of().withPrefix("\\x");

  private Escapes() {}

  /** Returns the text, or null if the bytes are not UTF-8. */
  static @Nullable String textOf(Bytes bytes) {
    String text = bytes.toUtf8();
    return Bytes.utf8(text).equals(bytes) ? text : null;
  }

  static String format(String text) {
    return format(Bytes.utf8(text));
  }

  static String format(Bytes bytes) {
    boolean isUnicode = Output.PRINTS_UNICODE && textOf(bytes) != null;
    Charset charset = isUnicode ? UTF_8 : ISO_8859_1;
    StringBuilder shown = new StringBuilder();
    new String(bytes.toByteArray(), charset).codePoints().forEach(point -> {
      String one = Character.toString(point);
      boolean isPlain =
          (isUnicode || point < 0x80) && point != 0xFFFD && Printable.isPrintable(one);
      shown.append(isPlain ? one.replace("\\", "\\\\") : HEX.formatHex(one.getBytes(charset)));
    });
    return shown.toString();
  }

  static Bytes parse(String shown) {
    var bytes = new ByteArrayOutputStream();
    Matcher escape = ESCAPE.matcher(shown);
    int done = 0;
    while (escape.find()) {
      if (escape.group(1) == null) {
        throw new UsageException("with --escaped, a backslash must begin \\\\ or \\xNN");
      }
      bytes.writeBytes(shown.substring(done, escape.start()).getBytes(UTF_8));
      bytes.write(escape.group(1).equals("\\") ? '\\' : HEX.parseHex(escape.group())[0]);
      done = escape.end();
    }
    bytes.writeBytes(shown.substring(done).getBytes(UTF_8));
    return Bytes.wrap(bytes.toByteArray());
  }
}
