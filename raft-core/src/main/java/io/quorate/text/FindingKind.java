// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import static io.quorate.text.FindingKind.Trait.ADVISORY;
import static io.quorate.text.FindingKind.Trait.EXPLAINS_TIMEOUTS;
import static io.quorate.text.FindingKind.Trait.GRAVE;
import static io.quorate.text.FindingKind.Trait.NAMES_GROUP;
import static io.quorate.text.FindingKind.Trait.OF_A_START;
import static io.quorate.text.FindingKind.Trait.OF_CLI;
import static io.quorate.text.FindingKind.Trait.ONE_REASON;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The kinds of findings, with their names and properties. Scripts and alerts rely on the names. A
 * finding carries its kind as text, because a later release or a user's transport may have others.
 */
public enum FindingKind {
  NO_ANSWER("no-answer", ONE_REASON),
  UNREACHABLE("unreachable"),
  LOOPBACK("loopback"),
  NO_LEADER("no-leader", GRAVE, NAMES_GROUP, EXPLAINS_TIMEOUTS),
  WAITING_FOR_VOTERS("waiting-for-voters", NAMES_GROUP, EXPLAINS_TIMEOUTS),
  NO_CLUSTER("no-cluster", EXPLAINS_TIMEOUTS),
  TWO_CLUSTERS("two-clusters", GRAVE),
  MAJORITY_LOST("majority-lost", GRAVE, EXPLAINS_TIMEOUTS),
  DISK_SLOW("disk-slow"),
  DISK_LOW("disk-low"),
  DISK_FULL("disk-full", GRAVE),
  FILES_GONE("files-gone", GRAVE),
  DISK_LOST("disk-lost"),
  BEHIND("behind"),
  STATE_MACHINE("state-machine", GRAVE, NAMES_GROUP, EXPLAINS_TIMEOUTS),
  BACKLOG("backlog", NAMES_GROUP, EXPLAINS_TIMEOUTS),
  NO_COMMIT("no-commit", GRAVE, NAMES_GROUP, EXPLAINS_TIMEOUTS),
  NOT_SERVING("not-serving", NAMES_GROUP, EXPLAINS_TIMEOUTS),
  DEGRADED("degraded", ADVISORY),
  LEADER_SERVICE("leader-service", NAMES_GROUP),
  TIMER_FAILING("timer-failing", NAMES_GROUP),
  SNAPSHOT_FAILED("snapshot-failed", NAMES_GROUP),
  UNDECIDED_COMMAND("undecided-command", GRAVE, NAMES_GROUP, EXPLAINS_TIMEOUTS),
  CLOCK("clock", ONE_REASON),
  TIME_AHEAD("time-ahead"),
  CERTIFICATE("certificate"),
  TOO_MANY_CLIENTS("too-many-clients"),
  KEYS_LOW("keys-low"),
  HEAP_LOW("heap-low", ADVISORY),
  EVENT_LOST("event-lost", ADVISORY),
  INCOMPATIBLE("incompatible"),
  UPGRADE_UNFINISHED("upgrade-unfinished", ADVISORY),
  ZONES_DIFFER("zones-differ", ONE_REASON, ADVISORY),
  STATE_DIFFERS("state-differs", GRAVE),
  STOPPED("stopped", GRAVE, NAMES_GROUP, EXPLAINS_TIMEOUTS),
  REMOVED("removed", ONE_REASON, EXPLAINS_TIMEOUTS),
  NOT_RUNNING("not-running", OF_CLI, OF_A_START),
  CUT_OFF("cut-off", OF_CLI, OF_A_START),
  LAG("lag", OF_CLI, OF_A_START),
  NO_SPARE("no-spare", OF_CLI, OF_A_START),
  STARTING("starting", OF_CLI);

  /** A property of a kind. An unknown kind has none. */
  public enum Trait {
    /** The problem endangers data, or stops a server's work. */
    GRAVE,

    /** The text names the group, unless that is the first one. */
    NAMES_GROUP,

    /** The reason is a matter of the whole server, and so the same in all groups. */
    ONE_REASON,

    /** The finding already says that requests fail on its server. */
    EXPLAINS_TIMEOUTS,

    /** The cluster still counts as healthy, so the CLI exits with 0. */
    ADVISORY,

    /** Only the CLI and its web UI make the finding, so it has no meter. */
    OF_CLI,

    /** Every server causes the finding while it starts its groups and catches up. */
    OF_A_START;

    /** Returns whether the kind of this name has this property. */
    public boolean isOf(String id) {
      FindingKind kind = BY_ID.get(id);
      return kind != null && kind.traits.contains(this);
    }
  }

  private static final Map<String, FindingKind> BY_ID =
      Stream.of(values()).collect(Collectors.toMap(FindingKind::id, kind -> kind));

  private final String id;

  @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
  private final Set<Trait> traits;

  FindingKind(String id, Trait... traits) {
    this.id = id;
    this.traits = Set.of(traits);
  }

  /** Returns the name that a finding carries. */
  public String id() {
    return id;
  }

  public boolean is(String name) {
    return id.equals(name);
  }
}
