// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.results;

import java.util.List;
import java.util.Locale;

/**
 * The throughput of one part as an SVG bar chart. Each load has its own scale, which begins at 0,
 * because the loads differ by orders of magnitude. A line shows the range of the kept rounds.
 */
public final class Plot {
  private static final int WIDTH = 760;
  private static final int LEFT = 290;
  private static final int LONGEST_BAR = 390;
  private static final int ROW = 18;

  private final StringBuilder shapes = new StringBuilder();
  private int top = ROW;

  private Plot() {}

  /** Draws the samples of one part. */
  public static String toSvg(String title, List<Sample> samples) {
    Plot plot = new Plot();
    plot.text(10, "font-weight=\"bold\"", title + ": requests/s, median and range");
    plot.top += ROW;
    Comparison.of(samples).forEach(plot::draw);
    return String.format(Locale.ROOT, """
        <svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" font-family="sans-serif" font-size="12">
        <rect width="100%%" height="100%%" fill="white"/>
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
