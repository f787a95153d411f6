// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format.typed;

import io.quorate.json.TypedService;
import io.quorate.runtime.hook.LostEvent;
import io.quorate.text.LogLimit;
import io.quorate.text.Printable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The warnings of a {@link TypedService}. */
public final class FormatLog {
  private static final Logger LOG = LoggerFactory.getLogger(TypedService.class);
  private static final LogLimit LOST_RESULTS = new LogLimit();

  private static final LogLimit LOST_EVENTS = new LogLimit();
  private static final LogLimit READERS = new LogLimit();

  private FormatLog() {}

  /** Warns of a mistake in a service. */
  public static void warn(String mistake) {
    LOG.warn(mistake);
  }

  /** Says why the caller of an applied command gets no result. */
  public static void onLostResult(Class<?> command, Throwable cause) {
    // The cause names the field, and for a cycle its message and stack have a thousand levels.
    LOST_RESULTS.log(end -> LOG.warn(
        "{} was applied, but JSON cannot carry its result: {}{}",
        command.getName(),
        Printable.of(String.valueOf(cause.getMessage())),
        end));
  }

  /** Says why all readers have a gap. */
  public static void onLostEvent(LostEvent event) {
    LOST_EVENTS.log(
        end -> LOG.warn("an event of entry {} is lost: {}{}", event.index(), event.reason(), end));
  }

  /** Says why this process has a gap. */
  public static void onUnreadableEvent(Throwable cause) {
    READERS.log(end -> LOG.warn(
        "this release cannot read an event: {}{}",
        Printable.of(String.valueOf(cause.getMessage())),
        end));
  }

  /** Says why a mirror is no longer current. Its owner may never look at the future. */
  public static void onFollowingEnded(Throwable cause) {
    READERS.log(
        end -> LOG.warn("follow() has ended, and its listeners get nothing more" + end, cause));
  }
}
