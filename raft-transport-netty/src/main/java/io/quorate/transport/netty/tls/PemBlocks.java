// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the blocks of a PEM file, and tells which ones somebody has commented out. In RFC 7468 a
 * marker is a line of its own. People also keep blocks in YAML, JSON and variables, so a block may
 * be indented, or be a value. Any other text before its marker switches it off, as in OpenSSL.
 */
final class PemBlocks {
  /**
   * A block.
   *
   * @param body the text between the markers. A block that is commented out has it only if the sole
   *     reason is text before its marker that is no known sign of a comment.
   * @param line number of the line in which the block begins
   */
  record Block(String type, String body, boolean isCommentedOut, int line) {}

  /** Stands for the two characters {@code \n} in a string, which end no line of the file. */
  private static final char ESCAPED_END = 0x0B;

  private static final String LINE_ENDS = "\r\n";
  private static final String ALL_ENDS = LINE_ENDS + ESCAPED_END;
  private static final String DASHES = "-----";

  /** Byte order marks, no-break and zero-width spaces, and the end of a file of DOS, as bytes. */
  private static final Pattern INVISIBLE =
      Pattern.compile("\\xEF\\xBB\\xBF|\\xFF\\xFE|\\xFE\\xFF|\\xC2?\\xA0|\\xE2\\x80\\x8B|\\x1A");

  private static final Map<String, String> COMMENT_ENDS =
      Map.of("/*", "*/", "<!--", "-->", "<#", "#>");

  /** The marker of a block, or the beginning of a comment that may have several lines. */
  private static final Pattern BEGIN =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----|(?<!\\S)(/\\*|<!--|<#)");

  private static final Pattern COMMENT =
      Pattern.compile("(?i)^\\s*([;%!*]|--|::|@?rem\\b)|(?<!\\S)(#|//)");

  private static final Pattern VALUE_FOLLOWS = Pattern.compile("([\"'`]|=\\s*|\\w>|CDATA\\[)$");

  /** A line of a body that is commented out. Base64 also has slashes, but no space behind them. */
  private static final Pattern COMMENT_IN_BODY =
      Pattern.compile("[\\r\\n\\x0B][ \\t]*+([#;%!]|//[ \\t])");

  private final String text;

  /** The position up to which the text has been read. */
  private int position;

  /** The position up to which the lines are counted, and the number of its line. */
  private int counted;

  private int line = 1;

  private PemBlocks(String text) {
    this.text = text;
  }

  /**
   * Returns the blocks in a file, which are none if it is no PEM.
   *
   * @throws IllegalArgumentException if a block that counts has no end
   */
  static List<Block> in(byte[] file) {
    // Without its zero bytes, UTF-16 is ASCII.
    String text =
        INVISIBLE.matcher(new String(file, ISO_8859_1).replace("\0", "")).replaceAll(" ");
    return new PemBlocks(text.replaceAll("\\\\[rn]", String.valueOf(ESCAPED_END))).read();
  }

  private List<Block> read() {
    List<Block> blocks = new ArrayList<>();
    for (Matcher begin = BEGIN.matcher(text); begin.find(); ) {
      String type = begin.group(1);
      if (type == null) {
        skipComment(begin.start(), begin.group());
      } else if (begin.start() < position) {
        blocks.add(new Block(type, "", true, lineOf(begin.start())));
      } else {
        blocks.add(readBlock(type, begin.start(), begin.end()));
      }
    }
    return blocks;
  }

  /** Moves behind a comment, unless it never ends or a line comment only mentions its sign. */
  private void skipComment(int start, String opening) {
    if (start >= position && !COMMENT.matcher(lineBefore(start)).find()) {
      String closing = requireNonNull(COMMENT_ENDS.get(opening));
      int end = text.indexOf(closing, start + opening.length());
      position = end < 0 ? position : end + closing.length();
    }
  }

  private Block readBlock(String type, int start, int bodyStart) {
    String before = lineBefore(start);
    int end = text.indexOf(DASHES, bodyStart);
    String body = text.substring(bodyStart, end < 0 ? text.length() : end);
    boolean isOneLine = body.chars().noneMatch(c -> LINE_ENDS.indexOf(c) >= 0);
    boolean hasCommentInBody = COMMENT_IN_BODY.matcher(body).find();
    if (COMMENT.matcher(before).find()) {
      // One sign comments out all blocks of a string, unless each line of the string has its own.
      position = isOneLine && !hasCommentInBody ? endOfLine(bodyStart) : bodyStart;
      return new Block(type, "", true, lineOf(start));
    }
    String endMarker = DASHES + "END " + type;
    boolean isComplete = end >= 0 && text.startsWith(endMarker, end);
    if (hasCommentInBody
        || !(before.isBlank() || isOneLine || VALUE_FOLLOWS.matcher(before).find())) {
      position = bodyStart;
      return new Block(type, isComplete && !hasCommentInBody ? body : "", true, lineOf(start));
    }
    if (!isComplete) {
      throw new IllegalArgumentException("the line END " + type + " is missing");
    }
    position = end + endMarker.length();
    return new Block(type, body, false, lineOf(start));
  }

  /** Returns the number of the line at a position, which is not before the last such position. */
  private int lineOf(int index) {
    for (; counted < index; counted++) {
      char c = text.charAt(counted);
      line += c == '\n' || (c == '\r' && text.charAt(counted + 1) != '\n') ? 1 : 0;
    }
    return line;
  }

  /** Returns the text of a line up to this position, without an earlier block or comment in it. */
  private String lineBefore(int end) {
    int start = end;
    while (start > position && ALL_ENDS.indexOf(text.charAt(start - 1)) < 0) {
      start--;
    }
    String line = text.substring(start, end);
    // These dashes belong to the last block, if files without a last line end were joined.
    return start > 0 && start == position ? line.replaceFirst("^-{1,5}", "") : line;
  }

  private int endOfLine(int from) {
    int end = from;
    while (end < text.length() && LINE_ENDS.indexOf(text.charAt(end)) < 0) {
      end++;
    }
    return end;
  }
}
