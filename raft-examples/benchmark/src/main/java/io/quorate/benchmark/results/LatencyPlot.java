// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.results;

import io.quorate.benchmark.engine.Figures;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.DoubleStream;

/** The p50 and the p99 against the offered load, as two SVG line charts with one scale. */
public final class LatencyPlot {
  private static final int WIDTH = 305;
  private static final int HEIGHT = 240;

  /** A candidate that reaches a smaller share of the offered rate is overloaded. */
  private static final double SUSTAINED = 0.9;

  private static final List<String> COLORS =
      List.of("#1c64b0", "#d95f02", "#1b9e77", "#777777", "#c51b7d", "#5e3c99");

  private final Svg svg;
  private final List<Comparison> loads;
  private final Map<String, String> colors = new LinkedHashMap<>();
  private final double mostOffered;

  /** The ends of the latency axis, as powers of ten. */
  private final int lowest;

  private final int highest;

  private LatencyPlot(String title, List<Sample> samples) {
    svg = new Svg(title + ": latency from the due time");
    loads = Comparison.of(samples.stream()
        .filter(sample -> sample.get(Metric.OFFERED) > 0)
        .sorted(Comparator.comparingDouble(sample -> sample.get(Metric.OFFERED)))
        .toList());
    int used = 0;
    for (String name : Comparison.group(samples, Sample::candidate).keySet()) {
      colors.put(
          name, name.equals(Sample.CONTROL) ? "#a9c8e8" : COLORS.get(used++ % COLORS.size()));
    }
    mostOffered = Metric.OFFERED.figures(samples).max();
    lowest = (int) Math.floor(Math.log10(medians(Metric.P50_MILLIS).min().orElse(1)));
    highest = 1 + (int) Math.floor(Math.log10(medians(Metric.P99_MILLIS).max().orElse(1)));
  }

  /** Draws the open loops among the samples of one part. */
  public static String toSvg(String title, Results part) {
    LatencyPlot plot = new LatencyPlot(title, part.samples());
    Svg svg = plot.svg;
    svg.caption("Poisson arrivals. A point is the median of the rounds. Lower is better.");
    svg.caption("A line ends before the first load with failures, or with under 90 % of the rate.");
    svg.down(2 * Svg.ROW);
    plot.chart(55, Metric.P50_MILLIS);
    plot.chart(435, Metric.P99_MILLIS);
    svg.down(HEIGHT + 60);
    int left = 55;
    for (var entry : plot.colors.entrySet()) {
      plot.dot(left, svg.top() - 4, entry.getValue());
      svg.text(left + 9, "", entry.getKey());
      left += 35 + 7 * entry.getKey().length();
    }
    svg.down(Svg.ROW);
    return svg.finish(part);
  }

  private List<Comparison> sustained(String candidate) {
    return loads.stream()
        .takeWhile(load -> load.figures(candidate, Metric.FAILED).median() == 0
            && load.figures(candidate, Metric.RATE).median()
                >= SUSTAINED * load.figures(candidate, Metric.OFFERED).median())
        .toList();
  }

  private DoubleStream medians(Metric metric) {
    return colors.keySet().stream()
        .flatMap(name -> sustained(name).stream().map(load -> load.figures(name, metric)))
        .mapToDouble(Figures::median);
  }

  private void chart(int left, Metric metric) {
    svg.text(left, svg.top() - 10, "font-weight=\"bold\"", metric.title() + ", logarithmic");
    axes(left);
    List<String> candidates = new ArrayList<>(colors.keySet());
    Collections.reverse(candidates); // The first candidate is drawn on top.
    for (String candidate : candidates) {
      String color = colors.getOrDefault(candidate, "black");
      StringBuilder points = new StringBuilder();
      for (Comparison load : sustained(candidate)) {
        double x = left + WIDTH * load.figures(candidate, Metric.OFFERED).median() / mostOffered;
        double y = y(load.figures(candidate, metric).median());
        points.append(String.format(Locale.ROOT, "%.1f,%.1f ", x, y));
        dot(x, y, color);
      }
      svg.add(
          "<polyline points=\"%s\" fill=\"none\" stroke=\"%s\" stroke-width=\"2\"/>\n",
          points, color);
    }
  }

  private void axes(int left) {
    for (int i = 2 * lowest; i <= 2 * highest; i++) {
      BigDecimal millis = BigDecimal.valueOf(i % 2 == 0 ? 1 : 3, -Math.floorDiv(i, 2));
      double y = y(millis.doubleValue());
      svg.add("<path d=\"M%d %.1f h%d\" stroke=\"#ddd\"/>\n", left, y, WIDTH);
      svg.text(left - 8, y + 4, "text-anchor=\"end\"", millis.toPlainString());
    }
    String centered = "text-anchor=\"middle\"";
    double power = Math.pow(10, Math.floor(Math.log10(mostOffered / 2)));
    double step = power * Math.ceil(mostOffered / power / 5);
    for (int i = 0; i * step <= mostOffered; i++) {
      double x = left + WIDTH * i * step / mostOffered;
      svg.add("<path d=\"M%.1f %d v%d\" stroke=\"#ddd\"/>\n", x, svg.top(), HEIGHT);
      svg.text(x, svg.top() + HEIGHT + 16, centered, Metric.OFFERED.format(i * step));
    }
    svg.text(left + WIDTH / 2.0, svg.top() + HEIGHT + 34, centered, "offered commands a second");
  }

  private double y(double millis) {
    return svg.top() + HEIGHT * (highest - Math.log10(millis)) / (highest - lowest);
  }

  private void dot(double x, double y, String color) {
    svg.add("<circle cx=\"%.1f\" cy=\"%.1f\" r=\"3.5\" fill=\"%s\"/>\n", x, y, color);
  }
}
