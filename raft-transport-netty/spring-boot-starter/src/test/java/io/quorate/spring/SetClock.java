// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** A clock that shows the time that a test sets. */
public final class SetClock extends Clock {
  public static final Instant NOON = Instant.parse("2030-01-01T12:00:00Z");

  public volatile Instant now = NOON;

  @Override
  public Instant instant() {
    return now;
  }

  @Override
  public ZoneId getZone() {
    return ZoneOffset.UTC;
  }

  @Override
  public Clock withZone(ZoneId zone) {
    throw new UnsupportedOperationException();
  }
}
