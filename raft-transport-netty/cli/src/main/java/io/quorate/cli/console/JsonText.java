// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.quorate.model.Bytes;
import io.quorate.text.Printable;
import java.io.ByteArrayInputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.util.HexFormat;
import java.util.function.Consumer;

/**
 * A streaming copy of an application's JSON onto one line, which escapes what a terminal would not
 * show. Numbers keep their digits, and fields their order.
 */
public final class JsonText {
  /** The keys of a state's maps are names too, so they can be long, and are not worth a table. */
  private static final JsonFactory FACTORY = JsonFactory.builder()
      .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
      .streamReadConstraints(StreamReadConstraints.builder()
          .maxNameLength(Integer.MAX_VALUE)
          .maxNumberLength(Integer.MAX_VALUE)
          .build())
      .build();

  private JsonText() {}

  /** Returns the copy of a value, or fails like {@link #copy}. */
  public static String of(Bytes json) throws IOException {
    StringBuilder whole = new StringBuilder();
    copy(new ByteArrayInputStream(json.toByteArray()), whole::append);
    return whole.toString();
  }

  /**
   * Copies a value in parts, and closes the input. The consumer may have got some before an
   * exception.
   *
   * @throws CharacterCodingException if the input is not UTF-8
   * @throws CharConversionException if the text is not one JSON value
   */
  public static void copy(InputStream in, Consumer<String> out) throws IOException {
    try (JsonParser parser = FACTORY.createParser(new Echo(in, out))) {
      if (parser.nextToken() == null || parser.skipChildren().nextToken() != null) {
        throw new CharConversionException("the application's text is not one JSON value");
      }
    } catch (JsonProcessingException _) {
      throw new CharConversionException("the application's text is not JSON");
    }
  }

  /** Passes on what the parser reads. A generator would need each whole string in memory. */
  private static final class Echo extends InputStreamReader {
    private final Consumer<String> out;
    private boolean isInString;
    private boolean isEscaped;

    Echo(InputStream in, Consumer<String> out) {
      super(in, UTF_8.newDecoder());
      this.out = out;
    }

    @Override
    public int read(char[] chars, int start, int length) throws IOException {
      int count = super.read(chars, start, length);
      StringBuilder part = new StringBuilder();
      for (int i = start; i < start + count; i++) {
        char c = chars[i];
        if (c > '~' && !(Output.PRINTS_UNICODE && Printable.isPrintable(String.valueOf(c)))) {
          part.append("\\u").append(HexFormat.of().toHexDigits(c));
        } else if (c > ' ' || (c == ' ' && isInString)) {
          part.append(c);
        }
        isInString ^= c == '"' && !isEscaped;
        isEscaped = c == '\\' && !isEscaped;
      }
      out.accept(part.toString());
      return count;
    }
  }
}
