// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.results;

import io.quorate.examples.bench.engine.Figures;
import java.util.Locale;

/**
 * The throughput of one part as an SVG bar chart. Each load has its own scale, which begins at 0,
 * because the loads differ by orders of magnitude. A line shows the range of the kept rounds. The
 * background is opaque, so that the chart is legible on a dark page.
 */
public final class Plot {
  private static final int WIDTH = 760;
  private static final int LEFT = 290;
  private static final int LONGEST_BAR = 390;
  private static final int ROW = 18;

  /** Number of characters that fit into a line of a caption, also in a wide font. */
  private static final int CAPTION_LENGTH = 115;

  private final StringBuilder shapes = new StringBuilder();
  private int top = ROW + 4;

  private Plot() {}

  /** Draws the samples of one part. */
  public static String toSvg(String title, Results part) {
    Plot plot = new Plot();
    plot.text(10, "font-weight=\"bold\" font-size=\"14\"", title + ": requests/s");
    plot.top += ROW;
    plot.caption("Each load (command size x commands in flight) has its own scale, from 0.");
    plot.caption("A bar is the median of the rounds, and a line their range.");
    Comparison.of(part.samples()).forEach(plot::draw);
    plot.top += ROW / 2;
    if (part.samples().stream().anyMatch(sample -> sample.candidate().equals(Sample.CONTROL))) {
      plot.caption(Sample.CONTROL + ": a second cluster equal to the first, which shows the noise");
    }
    part.notes().stream()
        .filter(note -> note.startsWith("commit: ") || note.startsWith("machine: "))
        .forEach(plot::caption);
    return String.format(Locale.ROOT, """
        <svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" font-family="sans-serif" font-size="12">
        <rect width="100%%" height="100%%" rx="6" fill="white"/>
        %s</svg>
        """, WIDTH, plot.top, plot.shapes);
  }

  private void draw(Comparison comparison) {
    double most = comparison.candidates().stream()
        .mapToDouble(candidate -> comparison.figures(candidate, Metric.RATE).max())
        .reduce(1, Math::max);
    double scale = LONGEST_BAR / most;
    top += ROW / 2;
    text(10, "font-weight=\"bold\"", comparison.load());
    for (String candidate : comparison.candidates()) {
      Figures rates = comparison.figures(candidate, Metric.RATE);
      text(LEFT - 8, "text-anchor=\"end\"", candidate);
      shapes.append(String.format(
          Locale.ROOT,
          """
          <rect x="%d" y="%d" width="%.1f" height="14" fill="%s"/>
          <path d="M%.1f %d H%.1f" stroke="black"/>
          """,
          LEFT,
          top - 11,
          rates.median() * scale,
          color(comparison, candidate),
          LEFT + rates.min() * scale,
          top - 4,
          LEFT + rates.max() * scale));
      text(WIDTH - 10, "text-anchor=\"end\"", Metric.RATE.format(rates.median()));
      top += ROW;
    }
  }

  private static String color(Comparison comparison, String candidate) {
    if (comparison.isPeer(candidate)) {
      return "#b8b8b8";
    }
    return candidate.equals(Sample.CONTROL) ? "#a9c8e8" : "#3d85c6";
  }

  private void caption(String text) {
    int end = text.length() > CAPTION_LENGTH ? text.lastIndexOf(", ", CAPTION_LENGTH) : -1;
    text(10, "font-size=\"11\" fill=\"#555\"", end < 0 ? text : text.substring(0, end + 1));
    top += ROW - 3;
    if (end >= 0) {
      caption(text.substring(end + 2));
    }
  }

  private void text(int x, String attributes, String text) {
    shapes.append(String.format(
        Locale.ROOT,
        "<text x=\"%d\" y=\"%d\" %s>%s</text>\n",
        x,
        top,
        attributes,
        text.replace("&", "&amp;").replace("<", "&lt;")));
  }
}
