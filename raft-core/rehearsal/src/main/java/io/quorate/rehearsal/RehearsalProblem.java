// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import io.quorate.rehearsal.driver.Place;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A reason not to roll a release out, and the entry at which a {@link Rehearsal} has found it. */
public final class RehearsalProblem {
  /** The releases give different results for a command, or only one of them fails. */
  public static final String RESULT = "result";

  /** The states differ after an entry. */
  public static final String STATE = "state";

  /** The states seem equal, but the digests differ; see {@link Rehearsal#acceptNewDigest}. */
  public static final String DIGEST = "digest";

  /** The log has no command after the first state, so the rehearsal proves nothing. */
  public static final String NO_COMMANDS = "no-commands";

  /** A release cannot restore a snapshot, or behaves differently afterwards. */
  public static final String SNAPSHOT = "snapshot";

  /** A release does not support the version of the commands in the data. */
  public static final String VERSION = "version";

  /** A new command does not wait for its version. */
  public static final String NEW_COMMAND = "new-command";

  /** The new release lacks a command, or a part of one, that remote clients can still send. */
  public static final String REMOVED_COMMAND = "removed-command";

  /**
   * The new release cannot encode a command of the log, or encodes it so that the old release
   * cannot decode it, decodes another command, or does not recognise a retry with its idempotency
   * key.
   */
  public static final String ENCODING = "encoding";

  /**
   * A release hangs, ends its JVM or breaks, or both fail on a command that the cluster applied.
   */
  public static final String FAILURE = "failure";

  /** The command of an entry, and the two outcomes that were compared; or three empty texts. */
  record Evidence(String command, String expected, String actual) {
    static final Evidence NONE = new Evidence("", "", "");
  }

  private final String kind;
  private final Place place;
  private final long time;

  /** The cause, and then further facts and advice. Each part gets a line of its own. */
  private final List<String> reason;

  private final Evidence evidence;

  RehearsalProblem(String kind, Place place, long time, String reason, Evidence evidence) {
    this(kind, place, time, List.of(reason), evidence);
  }

  private RehearsalProblem(
      String kind, Place place, long time, List<String> reason, Evidence evidence) {
    this.kind = kind;
    this.place = place;
    this.time = time;
    this.reason = reason;
    this.evidence = evidence;
  }

  /** Returns this problem with some words before its reason. */
  RehearsalProblem after(String words) {
    List<String> parts = new ArrayList<>(reason);
    parts.set(0, words + reason.get(0));
    return new RehearsalProblem(kind, place, time, parts, evidence);
  }

  /**
   * Returns this problem with further sentences after its reason, unless they are null. They may
   * begin with "the" in lower case, as a reason does.
   */
  RehearsalProblem and(@Nullable String sentences) {
    if (sentences == null) {
      return this;
    }
    List<String> parts = new ArrayList<>(reason);
    parts.add(sentences.startsWith("the ") ? "T" + sentences.substring(1) : sentences);
    return new RehearsalProblem(kind, place, time, parts, evidence);
  }

  /** Returns this problem without its innocent command, unless the outcomes show the difference. */
  RehearsalProblem withoutCommand() {
    return kind.equals(STATE) || expected().equals(actual())
        ? new RehearsalProblem(kind, place, time, reason, Evidence.NONE)
        : this;
  }

  /** Returns one of the constants of this class. Later releases may add kinds. */
  public String kind() {
    return kind;
  }

  /** Returns the index of the entry. A sample of a new command has one after the end of the log. */
  public long index() {
    return place.index();
  }

  /** Returns the term of the entry. */
  public long term() {
    return place.term();
  }

  /** Returns the time of the entry. */
  public Instant time() {
    return Instant.ofEpochMilli(time);
  }

  /** Returns the version of the commands at the entry. */
  public int version() {
    return place.version();
  }

  /** Returns what is wrong and what to do, for people. */
  public String reason() {
    return String.join(" ", reason);
  }

  /** Returns the command as printable text, or an empty text if none is known. */
  public String command() {
    return evidence.command();
  }

  /**
   * Returns the outcome of the command in the old release, or an empty text. For a problem of the
   * kind {@link #SNAPSHOT}, this is the outcome without a restore. For {@link #ENCODING}, it is the
   * bytes in the log, as text.
   */
  public String expected() {
    return evidence.expected();
  }

  /**
   * Returns the outcome of the command in the new release, or an empty text. For a problem of the
   * kind {@link #SNAPSHOT}, this is the outcome after the restore. For {@link #ENCODING}, it is the
   * bytes of the new release, as text.
   */
  public String actual() {
    return evidence.actual();
  }

  @Override
  public String toString() {
    boolean isOfRestore = kind.equals(SNAPSHOT);
    String entry = index() == 0
        ? "Before the first entry"
        : "Entry " + index() + " (term " + term() + ", " + time() + ", version " + version() + ")";
    return entry + ": " + String.join("\n  ", reason)
        + line("command", command())
        + line(isOfRestore ? "expected" : "old", expected())
        + line(isOfRestore ? "restored" : "new", actual());
  }

  private static String line(String label, String text) {
    return text.isEmpty() ? "" : "\n  " + label + ":" + " ".repeat(9 - label.length()) + text;
  }
}
