// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.testing.Campaigns;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The campaign with gray faults. {@code -Dgray} takes the arguments of {@link GrayMain}. */
@Tag("clockless")
@Tag("slow")
class GrayCampaignTest {
  @Test
  @DisplayName("no oracle fails, and at full size each one judges some runs")
  void campaign() {
    String given = System.getProperty("gray");
    String arguments = given != null ? given : Campaigns.size("1..12", "1..500");

    GrayCampaign campaign = GrayMain.run(System.out::println, arguments.split(" +", -1));

    assertThat(campaign.failures()).isEmpty();
    if (given == null && Campaigns.areThorough()) {
      assertThat(ServiceOracle.values())
          .allMatch(oracle -> campaign.count(oracle, Verdict.Result.HELD) >= 10);
    }
  }

  @Test
  @DisplayName("varied callers lose nothing on healthy servers, recover, and keep their order")
  void callers() {
    assumeTrue(System.getProperty("gray") == null);

    GrayCampaign campaign =
        GrayMain.run(System.out::println, Campaigns.size("1..25", "1..1000"), "--callers");

    assertThat(campaign.failures()).isEmpty();
    assertThat(CallerOracle.values())
        .allMatch(oracle -> campaign.count(oracle, Verdict.Result.HELD) >= 10);
  }

  @Test
  @DisplayName("no bystander is harmed, and each overload ends with its load")
  void contention() {
    assumeTrue(System.getProperty("gray") == null);

    GrayCampaign campaign =
        GrayMain.run(System.out::println, Campaigns.size("1..12", "1..300"), "--contention");

    assertThat(campaign.failures()).isEmpty();
    if (Campaigns.areThorough()) {
      assertThat(ContentionOracle.values())
          .allMatch(oracle -> campaign.count(oracle, Verdict.Result.HELD) >= 10);
    }
  }
}
