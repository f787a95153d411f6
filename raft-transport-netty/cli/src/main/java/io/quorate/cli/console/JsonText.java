// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.model.Bytes;
import io.quorate.text.Printable;
import java.io.ByteArrayInputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.HexFormat;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * A streaming copy of an application's JSON (RFC 8259) onto one line, which checks the syntax and
 * escapes what a terminal would not show. Numbers keep their digits, and fields their order. The
 * CLI has no JSON library, because the class path of a program that embeds it need not have one.
 */
public final class JsonText {
  /** The limit of {@code raft-json}. */
  private static final int MAX_DEPTH = 1000;

  private static final int MAX_NUMBER_CHARS = 1 << 20;
  private static final Pattern LITERAL =
      Pattern.compile("true|false|null|-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][+-]?[0-9]+)?");

  private final Reader in;
  private final Consumer<String> out;
  private final CharBuffer buffer = CharBuffer.allocate(8192).limit(0);
  private final StringBuilder copied = new StringBuilder();

  /** The first character that is not copied yet, or -1 at the end. */
  private int next = ' ';

  private JsonText(InputStream in, Consumer<String> out) {
    this.in = new InputStreamReader(in, UTF_8.newDecoder());
    this.out = out;
  }

  /** Returns the copy of a value, or fails like {@link #copy}. */
  public static String of(Bytes json) throws IOException {
    StringBuilder whole = new StringBuilder();
    copy(new ByteArrayInputStream(json.toByteArray()), whole::append);
    return whole.toString();
  }

  /**
   * Copies a value in parts. The consumer may have got some before an exception.
   *
   * @throws CharacterCodingException if the input is not UTF-8
   * @throws CharConversionException if the text is not one JSON value
   */
  public static void copy(InputStream in, Consumer<String> out) throws IOException {
    JsonText text = new JsonText(in, out);
    text.copyValue(0);
    require(text.skipSpace() < 0);
    out.accept(text.copied.toString());
  }

  private void copyValue(int depth) throws IOException {
    switch (skipSpace()) {
      case '{' -> copyElements('}', depth + 1);
      case '[' -> copyElements(']', depth + 1);
      case '"' -> copyString();
      default -> copyLiteral();
    }
  }

  private void copyElements(char end, int depth) throws IOException {
    copyCharIf(depth <= MAX_DEPTH);
    for (boolean isFirst = true; skipSpace() != end; isFirst = false) {
      if (!isFirst) {
        copyCharIf(next == ',');
      }
      if (end == '}') {
        copyString();
        copyCharIf(skipSpace() == ':');
      }
      copyValue(depth);
    }
    copyCharIf(next == end);
  }

  private void copyString() throws IOException {
    copyCharIf(skipSpace() == '"');
    while (next != '"') {
      boolean isEscape = next == '\\';
      copyCharIf(next >= ' ');
      if (isEscape) {
        int digits = next == 'u' ? 4 : 0;
        copyCharIf("\"\\/bfnrtu".indexOf(next) >= 0);
        for (int i = 0; i < digits; i++) {
          copyCharIf(HexFormat.isHexDigit(next));
        }
      }
    }
    copyCharIf(next == '"');
  }

  private void copyLiteral() throws IOException {
    StringBuilder word = new StringBuilder();
    while (next > ' ' && next != ',' && next != ']' && next != '}') {
      word.append((char) next);
      copyCharIf(word.length() <= MAX_NUMBER_CHARS);
    }
    require(LITERAL.matcher(word).matches());
  }

  /** Copies the next character, or fails if it is not valid here. */
  private void copyCharIf(boolean isValid) throws IOException {
    require(isValid);
    if (next <= '~' || (Output.PRINTS_UNICODE && Printable.isPrintable(Character.toString(next)))) {
      copied.append((char) next);
    } else {
      copied.append("\\u").append(HexFormat.of().toHexDigits((char) next));
    }
    if (copied.length() >= buffer.capacity()) {
      out.accept(copied.toString());
      copied.setLength(0);
    }
    advance();
  }

  /** Returns the first character after the white space. */
  private int skipSpace() throws IOException {
    while (next == ' ' || next == '\n' || next == '\r' || next == '\t') {
      advance();
    }
    return next;
  }

  private void advance() throws IOException {
    if (!buffer.hasRemaining()) {
      buffer.clear().limit(Math.max(0, in.read(buffer.array())));
    }
    next = buffer.hasRemaining() ? buffer.get() : -1;
  }

  private static void require(boolean isValid) throws CharConversionException {
    if (!isValid) {
      throw new CharConversionException("the application's text is not JSON");
    }
  }
}
