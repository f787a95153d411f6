// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.metrics;

import jdk.jfr.Category;
import jdk.jfr.DataAmount;
import jdk.jfr.Description;
import jdk.jfr.Event;
import jdk.jfr.FlightRecorder;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;
import jdk.jfr.Timespan;

/** Events for the flight recorder of the JDK. They cost almost nothing while no recording runs. */
final class FlightEvents {
  private FlightEvents() {}

  /**
   * Returns whether events may be created. The first event class that is initialized loads much of
   * the flight recorder, which would slow down the start of a server that nobody records.
   */
  static boolean areWanted() {
    return FlightRecorder.isInitialized();
  }

  @Name("io.quorate.Sync")
  @Label("Log Sync")
  @Description("A write to the log of a server, until it is durable")
  @Category("Quorate")
  @StackTrace(false)
  static final class Sync extends Event {
    @Label("Server")
    String server = "";

    @Label("Entries")
    int entries;
  }

  @Name("io.quorate.Commit")
  @Label("Commit")
  @Description("A batch of committed entries, while the state machine applies them")
  @Category("Quorate")
  @StackTrace(false)
  static final class Commit extends Event {
    @Label("Node")
    String node = "";

    @Label("Entries")
    long entries;

    @Label("Own Commands")
    @Description("Number of commands whose callers wait on this server")
    int commands;

    @Label("Longest Latency")
    @Description("Longest time from the proposal of an own command to its result")
    @Timespan(Timespan.NANOSECONDS)
    long longest;
  }

  @Name("io.quorate.Election")
  @Label("Election")
  @Description("The time in which a server knew no leader")
  @Category("Quorate")
  @StackTrace(false)
  static final class Election extends Event {
    @Label("Node")
    String node = "";

    @Label("Leader")
    String leader = "";

    @Label("Term")
    long term;
  }

  @Name("io.quorate.Snapshot")
  @Label("Snapshot")
  @Description("The writing of a snapshot of the state machine")
  @Category("Quorate")
  @StackTrace(false)
  static final class Snapshot extends Event {
    @Label("Node")
    String node = "";

    @Label("Size")
    @DataAmount
    long bytes;
  }

  @Name("io.quorate.Stall")
  @Label("Stall")
  @Description("The state machine does not finish an entry")
  @Category("Quorate")
  @StackTrace(false)
  static final class Stall extends Event {
    @Label("Node")
    String node = "";

    @Label("Entry")
    long index;
  }
}
