// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Plays seeds with gray faults, and exits with 1 if an oracle fails. The arguments are seeds such
 * as {@code 7} or {@code 1..2000}, and these options:
 *
 * <ul>
 *   <li>{@code --contention} plays bursts and bystanders on healthy servers instead
 *   <li>{@code --callers} plays varied callers with a light load instead
 *   <li>{@code --only=REGEX} skips the seeds whose plan does not contain the pattern
 *   <li>{@code --fail-fast} ends after the first failed run
 *   <li>{@code --trace} prints the log, the reports and the outcomes of requests
 *   <li>{@code --messages} also prints each message
 * </ul>
 */
public final class GrayMain {
  private static final Pattern SEEDS = Pattern.compile("(\\d+)(?:\\.\\.(\\d+))?");
  private static final String ONLY = "--only=";

  private GrayMain() {}

  public static void main(String[] arguments) {
    System.exit(run(System.out::println, arguments).hasFailed() ? 1 : 0);
  }

  static GrayCampaign run(Consumer<String> out, String... arguments) {
    List<Long> chosen = new ArrayList<>();
    Function<Long, Trial> draw = GrayPlan::draw;
    Pattern only = Pattern.compile("");
    Timeline.Detail detail = Timeline.Detail.NOTHING;
    boolean failsFast = false;
    for (String argument : arguments) {
      Matcher seeds = SEEDS.matcher(argument);
      if (seeds.matches()) {
        long last = Long.parseLong(Objects.requireNonNullElse(seeds.group(2), seeds.group(1)));
        LongStream.rangeClosed(Long.parseLong(seeds.group(1)), last).forEach(chosen::add);
      } else if (argument.startsWith(ONLY)) {
        only = Pattern.compile(argument.substring(ONLY.length()));
      } else {
        switch (argument) {
          case "--contention" -> draw = ContentionPlan::draw;
          case "--callers" -> draw = CallerPlan::draw;
          case "--fail-fast" -> failsFast = true;
          case "--trace" -> detail = Timeline.Detail.REPORTS;
          case "--messages" -> detail = Timeline.Detail.MESSAGES;
          default -> throw new IllegalArgumentException("unknown argument " + argument);
        }
      }
    }
    Predicate<String> isWanted = only.asPredicate();
    List<Trial> plans =
        chosen.stream().map(draw).filter(plan -> isWanted.test(plan.toString())).toList();
    if (plans.isEmpty()) {
      throw new IllegalArgumentException("the arguments select no seed; try 1..100");
    }
    GrayCampaign campaign = new GrayCampaign(out, detail);
    for (Trial plan : plans) {
      if (!failsFast || !campaign.hasFailed()) {
        campaign.play(plan);
      }
    }
    campaign.printSummary();
    return campaign;
  }
}
