// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class ReportTest {
  /** The machine is twice as fast in round 2, and round 3 is discarded. */
  private static final Results RESULTS = Results.parse("""
      # commit: abc
      part,load,round,candidate,baseline,peer,kept,rate,p99_millis,snapshots,stolen_cores,foreign_cores
      p,16 B x 1,1,Quorate,,false,true,300,1,0,0,0
      p,16 B x 1,1,control,Quorate,false,true,330,4,2,0,0
      p,16 B x 1,1,slow,,true,true,10,1,0,0,0
      p,16 B x 1,1,a<b,,true,true,100,1,0,0,0
      p,16 B x 1,2,Quorate,,false,true,600,1,0,0.5,0
      p,16 B x 1,2,control,Quorate,false,true,540,2,0,0,0
      p,16 B x 1,2,slow,,true,true,20,1,0,0,0
      p,16 B x 1,2,a<b,,true,true,300,1,0,0,0
      p,16 B x 1,3,Quorate,,false,false,9000,1,7,1,0
      p,16 B x 1,3,slow,,true,false,9000,1,0,0,0
      """);

  private final Report report = new Report(RESULTS.samples());

  @Test
  void disturbancesAreReported() {
    assertThat(report.toMarkdown())
        .contains("2 kept, 1 discarded. Kept although disturbed: 1.", "stolen 0.00 (0.00..0.50)");
  }

  @Test
  void theResultsFileLosesNothing() {
    assertThat(Results.parse(RESULTS.toCsv())).isEqualTo(RESULTS);
    assertThat(RESULTS.notes()).containsExactly("commit: abc");
  }

  @Test
  void anotherFileIsRefused() {
    assertThatIllegalArgumentException().isThrownBy(() -> Results.parse("a,b\n"));
    assertThatIllegalArgumentException().isThrownBy(() -> Results.parse(RESULTS.toCsv() + "p,q\n"));
  }

  @Test
  void aRatioIsTheMedianOfTheRatiosWithinTheKeptRounds() {
    assertThat(report.toMarkdown())
        .contains("| Quorate / a<b |", "| requests/s | 450 | 435 | 15 | 200 |", "2.50 (2.00..3.00)")
        .doesNotContain("p50");
  }

  @Test
  void aLineOfLatenciesEndsBeforeOverloadAndFailures() {
    String svg = LatencyPlot.toSvg("title", Results.parse("""
        part,load,round,candidate,baseline,peer,kept,offered,rate,failed,p50_millis,p99_millis
        p,closed,1,fast,,false,true,,500,0,1,2
        p,high,1,fast,,false,true,200,200,0,1,2
        p,high,1,slow,,true,true,200,150,0,1,2
        p,high,1,failing,,true,true,200,199,1,1,2
        p,low,1,fast,,false,true,100,100,0,1,2
        p,low,1,slow,,true,true,100,100,0,1,2
        p,low,1,failing,,true,true,100,100,0,1,2
        """));
    assertThat(svg.lines().filter(line -> line.startsWith("<polyline")))
        .map(line -> line.split(",", -1).length - 1)
        .containsExactly(1, 1, 2, 1, 1, 2);
  }
}
