// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import io.quorate.rehearsal.RehearsalProblem.Evidence;
import io.quorate.rehearsal.driver.LoggedCommand;
import io.quorate.rehearsal.driver.Recoded;
import io.quorate.rehearsal.driver.Slot;
import io.quorate.rehearsal.process.RunningRelease;
import io.quorate.text.Printable;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lets the new release encode the logged commands again, and gives those bytes to the old one. In a
 * rolling upgrade, the first upgraded server writes such bytes for all others.
 */
final class ReencodingCheck {
  private static final String ADVICE = "Keep the bytes of a command as they were while it uses"
      + " nothing new, for example by omitting an unused field. With the starter's JSON, annotate a"
      + " new field with @OmitIfUnused. With typed commands, annotate it with @Since.";

  private final ReleasePair releasePair;
  private final Results results;
  private boolean isOver;

  ReencodingCheck(ReleasePair releasePair, Results results) {
    this.releasePair = releasePair;
    this.results = results;
    this.isOver = releasePair.isTwice;
  }

  /** Tests the batch that the releases have just played. Only the first problem is added. */
  void check(List<LoggedCommand> batch) throws IOException {
    if (isOver) {
      return;
    }
    List<Recoded> changed = releasePair.next.recode();
    List<RunningRelease.Read> readings =
        changed.isEmpty() ? List.of() : releasePair.old.read(changed);
    for (int i = 0; i < readings.size() && !isOver; i++) {
      int position = changed.get(i).position();
      String reason = fault(readings.get(i), batch.get(position));
      if (reason != null) {
        Evidence evidence = new Evidence(
            Printable.of(releasePair.next.describe(Slot.MAIN, position).command()),
            Printable.of(batch.get(position).bytes().toUtf8()),
            Printable.of(changed.get(i).bytes().toUtf8()));
        results.add(releasePair
            .problem(RehearsalProblem.ENCODING, position, reason, evidence)
            .and(ADVICE)
            .and(releasePair.jdkAdvice()));
        isOver = true;
      }
    }
  }

  private static @Nullable String fault(RunningRelease.Read read, LoggedCommand command) {
    return switch (read.reading()) {
      case SAME -> null;
      case UNWRITABLE ->
        "the new release cannot encode this command: " + read.detail()
            + ". Each such proposal would fail on an upgraded server.";
      case UNREADABLE ->
        "the old release cannot decode this command as the new release encodes it: " + read.detail()
            + ". Such a command can stop the servers that are not upgraded yet.";
      case OTHER_COMMAND ->
        "the old release decodes another command if the new release encodes this one: "
            + read.detail() + ".";
      case OTHER_BYTES ->
        command.hasKey()
            ? "this command has an idempotency key, and the new release encodes it differently. So"
                + " a retry through a server with the other release is refused as another command."
            : null;
    };
  }
}
