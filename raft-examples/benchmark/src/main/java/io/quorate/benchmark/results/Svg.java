// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.results;

import java.util.Locale;

/** A picture that is written from top to bottom. It is opaque, to be legible on a dark page. */
final class Svg {
  static final int WIDTH = 760;
  static final int ROW = 18;

  /** Number of characters that fit into a line of a caption, also in a wide font. */
  private static final int CAPTION_LENGTH = 115;

  private final StringBuilder shapes = new StringBuilder();
  private int top = ROW + 4;

  Svg(String title) {
    text(10, "font-weight=\"bold\" font-size=\"14\"", title);
    top += ROW;
  }

  /** Returns the baseline of the present line. */
  int top() {
    return top;
  }

  void down(int pixels) {
    top += pixels;
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation would be a further dependency.
  void add(String format, Object... arguments) {
    shapes.append(String.format(Locale.ROOT, format, arguments));
  }

  void text(double x, String attributes, String text) {
    text(x, top, attributes, text);
  }

  void text(double x, double y, String attributes, String text) {
    String escaped = text.replace("&", "&amp;").replace("<", "&lt;");
    add("<text x=\"%.0f\" y=\"%.0f\" %s>%s</text>\n", x, y, attributes, escaped);
  }

  void caption(String text) {
    int end = text.length() > CAPTION_LENGTH ? text.lastIndexOf(", ", CAPTION_LENGTH) : -1;
    text(10, "font-size=\"11\" fill=\"#555\"", end < 0 ? text : text.substring(0, end + 1));
    top += ROW - 3;
    if (end >= 0) {
      caption(text.substring(end + 2));
    }
  }

  /** Adds the origin of the results, and returns the whole picture. */
  String finish(Results part) {
    top += ROW / 2;
    if (part.samples().stream().anyMatch(sample -> sample.candidate().equals(Sample.CONTROL))) {
      caption(Sample.CONTROL + ": a second cluster equal to the first, which shows the noise");
    }
    part.notes().stream()
        .filter(note -> note.startsWith("commit: ") || note.startsWith("machine: "))
        .forEach(this::caption);
    return String.format(Locale.ROOT, """
        <svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" font-family="sans-serif" font-size="12">
        <rect width="100%%" height="100%%" rx="6" fill="white"/>
        %s</svg>
        """, WIDTH, top, shapes);
  }
}
