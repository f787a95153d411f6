// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.message.types.FollowerReport;
import io.quorate.model.StateDigest;

/** Builds a {@link FollowerReport}, so that a test names only the facts that matter to it. */
final class ReportBuilder {
  private long lastApplied;
  private long failedIndex;
  private boolean appliedBefore;
  private boolean needsSnapshot;
  private long electionTimeoutNanos;
  private boolean quiescent;
  private boolean diskFull;
  private long clockMillis;
  private StateDigest digest = StateDigest.NONE;

  ReportBuilder lastApplied(long value) {
    lastApplied = value;
    return this;
  }

  ReportBuilder failedIndex(long value) {
    failedIndex = value;
    return this;
  }

  ReportBuilder appliedBefore(boolean value) {
    appliedBefore = value;
    return this;
  }

  ReportBuilder needsSnapshot(boolean value) {
    needsSnapshot = value;
    return this;
  }

  ReportBuilder electionTimeoutNanos(long value) {
    electionTimeoutNanos = value;
    return this;
  }

  ReportBuilder quiescent(boolean value) {
    quiescent = value;
    return this;
  }

  ReportBuilder diskFull(boolean value) {
    diskFull = value;
    return this;
  }

  ReportBuilder clockMillis(long value) {
    clockMillis = value;
    return this;
  }

  ReportBuilder digest(StateDigest value) {
    digest = value;
    return this;
  }

  FollowerReport build() {
    return new FollowerReport(
        lastApplied,
        failedIndex,
        appliedBefore,
        needsSnapshot,
        0,
        electionTimeoutNanos,
        quiescent,
        diskFull,
        false,
        clockMillis,
        digest);
  }
}
