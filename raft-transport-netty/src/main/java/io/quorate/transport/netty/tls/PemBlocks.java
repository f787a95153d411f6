// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits a PEM file into its blocks, because the JDK fails on a key beside a certificate, drops an
 * indented block, and trusts one inside a comment of several lines.
 *
 * <p>A block that is commented out is skipped and not refused, because a running server keeps
 * trusting its old CAs if it refuses a new file. What could be meant either way is refused.
 */
final class PemBlocks {
  /** A block that begins in this line. One that is commented out has no body. */
  record Block(String type, String body, boolean isCommentedOut, int line) {}

  /** Any label of RFC 7468. */
  private static final String LABEL = "(?:[ -,.-~]|-(?!-))++";

  private static final String BEGIN = "-----BEGIN (" + LABEL + ")-----";
  private static final String SIGNS = "-----BEGIN|/\\*|<!--|<#";

  private static final String COMMENTED_BODY = BEGIN + "(?=[\\w\\s+/=]*?\\n *+(?:[#;%!]|// ))";
  private static final String LONG_COMMENT =
      "(?<!\\S)(?>(?s)/\\*.*?\\*/|<!--.*?-->|<#.*?#>)(?!-(?!----BEGIN))";
  private static final String LINE_COMMENT = "(?:[#;%!]|//)(?:(?!-----BEGIN)[^\\\\\\n\\x0B])*+\\n";

  private static final String COMMENTED_MARKER =
      "(?:[#;%!]|//)++ *+" + BEGIN + "(?:(?!" + SIGNS + ")[^\\\\\\n\\x0B])*+\\n";

  /** A quote, a tag or an equals sign would make the block a value instead of a comment. */
  private static final String BEHIND_TEXT = "(?:(?!" + SIGNS + "|= *+-)[^\\\\\\p{C}\\uFFFD])++"
      + "(?<![\"'`\\[]|\\w>)" + BEGIN + " *+\\n";

  private static final String BLOCK = "-----BEGIN (?<type>" + LABEL + ")-----"
      + "(?<body>(?:(?!-----|\\n *+// )[-\\w \\n+/=:,])*+)-----END \\k<type>-----";

  /** The next part of a file, by the first alternative that fits. */
  private static final Pattern PART = Pattern.compile(" *+(?:(?<skipped>"
      + String.join("|", COMMENTED_BODY, LONG_COMMENT, LINE_COMMENT, COMMENTED_MARKER, BEHIND_TEXT)
      + ")|" + BLOCK + "|(?<other>[^\\n]*+\\n))");

  private static final Pattern MARKER = Pattern.compile(BEGIN);
  private static final Pattern SIGN = Pattern.compile(SIGNS);

  /** A URI in the text that OpenSSL writes before a block. It begins no comment. */
  private static final Pattern URI = Pattern.compile("(?:URI:|://)(?:(?!-----BEGIN)\\S)*+");

  private PemBlocks() {}

  /** Returns the blocks, or throws an {@link IllegalArgumentException} that names the line. */
  static List<Block> in(String file) {
    // Editors and web pages add byte order marks and invisible spaces.
    String text =
        file.replaceAll("[\\t\\x1A\u00A0\u200B\uFEFF]", " ").replaceAll("\r\n?", "\n") + "\n";
    List<Block> blocks = new ArrayList<>();
    int line = 1;
    for (Matcher part = PART.matcher(text); part.find(); ) {
      if (part.group("type") != null) {
        blocks.add(new Block(part.group("type"), part.group("body"), false, line));
      } else if (part.group("skipped") != null) {
        for (Matcher marker = MARKER.matcher(part.group()); marker.find(); ) {
          blocks.add(new Block(marker.group(1), "", true, line));
        }
      } else if (SIGN.matcher(URI.matcher(part.group()).replaceAll("")).find()) {
        throw new IllegalArgumentException("line " + line + " begins a block or a comment that has"
            + " no end, or is mixed with other text. Give each BEGIN and END a line of its own,"
            + " with only Base64 between them, and delete what is commented out");
      }
      line += (int) part.group().chars().filter(c -> c == '\n').count();
    }
    return blocks;
  }
}
