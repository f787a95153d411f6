// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import static io.quorate.rehearsal.RehearsalProblem.REMOVED_COMMAND;

import io.quorate.model.Bytes;
import io.quorate.rehearsal.driver.Request;
import io.quorate.rehearsal.driver.Variant;
import io.quorate.text.Printable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the records, fields and constants that only the old release has, and still accepts. No log
 * need contain one: an old leader can acknowledge it during the upgrade, and each upgraded server
 * then stops, because it cannot decode the entry.
 */
record RemovedCommandCheck(ReleasePair releasePair, Results results) {
  void run() throws IOException {
    List<String> kept = releasePair.next.variants().stream().map(Variant::name).toList();
    List<String> removed = new ArrayList<>();
    for (Variant variant : releasePair.old.variants()) {
      boolean isGone = !kept.contains(variant.name())
          && removed.stream().noneMatch(outer -> variant.name().startsWith(outer + "."));
      if (isGone && variant.sample().size() == 0 && variant.earlySample().size() == 0) {
        results.note("The new release lacks " + variant.name() + ", and the rehearsal could not"
            + " make up such a command. The old release must refuse it in validate().");
      } else if (isGone && (isLost(variant.sample()) || isLost(variant.earlySample()))) {
        removed.add(variant.name());
      }
    }
    String reason = "new release lacks " + Printable.line(String.join(", ", removed))
        + ", which the old release still accepts. One such command during the upgrade stops the"
        + " upgraded servers. Remove it in two releases, as docs/operate/upgrades.md describes.";
    if (!removed.isEmpty() && releasePair.old.traits().hasClients()) {
      results.add(releasePair.problem(REMOVED_COMMAND, "the " + reason).withoutCommand());
    } else if (!removed.isEmpty()) {
      results.note("The " + reason);
    }
  }

  /** A part that has only another name in Java is still readable, and so not lost. */
  private boolean isLost(Bytes sample) throws IOException {
    return sample.size() > 0
        && !isBeyondNewRelease(sample)
        && !releasePair.next.passes(Request.DECODE, sample)
        && releasePair.old.passes(Request.VALIDATE, sample);
  }

  /** Such a typed command fails everywhere at each version at which the new release can run. */
  private boolean isBeyondNewRelease(Bytes sample) {
    Matcher mark = Pattern.compile("v(\\d{1,9}):").matcher(sample.toUtf8());
    return mark.lookingAt()
        && Integer.parseInt(mark.group(1)) > releasePair.next.traits().version();
  }
}
