// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.results;

import io.quorate.examples.bench.engine.Figures;

/**
 * The throughput of one part as an SVG bar chart. Each load has its own scale, which begins at 0,
 * because the loads differ by orders of magnitude. A line shows the range of the kept rounds.
 */
public final class Plot {
  private static final int LEFT = 290;
  private static final int LONGEST_BAR = 390;

  private Plot() {}

  /** Draws the samples of one part. */
  public static String toSvg(String title, Results part) {
    Svg svg = new Svg(title + ": requests/s");
    svg.caption("Each load (command size x commands in flight) has its own scale, from 0.");
    svg.caption("A bar is the median of the rounds, and a line their range.");
    Comparison.of(part.samples()).forEach(comparison -> draw(svg, comparison));
    return svg.finish(part);
  }

  private static void draw(Svg svg, Comparison comparison) {
    double most = comparison.candidates().stream()
        .mapToDouble(candidate -> comparison.figures(candidate, Metric.RATE).max())
        .reduce(1, Math::max);
    double scale = LONGEST_BAR / most;
    svg.down(Svg.ROW / 2);
    svg.text(10, "font-weight=\"bold\"", comparison.load());
    for (String candidate : comparison.candidates()) {
      Figures rates = comparison.figures(candidate, Metric.RATE);
      svg.text(LEFT - 8, "text-anchor=\"end\"", candidate);
      svg.add(
          """
          <rect x="%d" y="%d" width="%.1f" height="14" fill="%s"/>
          <path d="M%.1f %d H%.1f" stroke="black"/>
          """,
          LEFT,
          svg.top() - 11,
          rates.median() * scale,
          color(comparison, candidate),
          LEFT + rates.min() * scale,
          svg.top() - 4,
          LEFT + rates.max() * scale);
      svg.text(Svg.WIDTH - 10, "text-anchor=\"end\"", Metric.RATE.format(rates.median()));
      svg.down(Svg.ROW);
    }
  }

  private static String color(Comparison comparison, String candidate) {
    if (comparison.isPeer(candidate)) {
      return "#b8b8b8";
    }
    return candidate.equals(Sample.CONTROL) ? "#a9c8e8" : "#3d85c6";
  }
}
