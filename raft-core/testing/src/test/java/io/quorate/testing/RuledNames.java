// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.Entry;
import io.quorate.TimedStateMachine;
import io.quorate.model.Bytes;
import io.quorate.runtime.hook.Rules;
import io.quorate.runtime.hook.StateMachineHooks;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A list of names that behaves as a typed state does. Under the rules of preview 9, a refused name
 * stays, and a restore reverses the order, so that servers differ in it.
 */
final class RuledNames extends StateMachineHooks implements TimedStateMachine<String, String> {
  static final String REFUSED = "refused";

  final List<String> names = new ArrayList<>();
  private final boolean hasRules;
  Rules rules = Rules.CURRENT;
  Bytes secret = Bytes.EMPTY;

  /** Number of times that this server has tried to finish the upgrade. */
  int attempts;

  /** Time at which the timer adds a name, or 0. */
  private long due;

  private RuledNames(boolean hasRules) {
    this.hasRules = hasRules;
  }

  static RuledNames ofThisRelease() {
    return new RuledNames(true);
  }

  /** Returns a state machine whose server writes what one of preview 9 would. */
  static RuledNames ofPreview9() {
    return new RuledNames(false);
  }

  @Override
  protected boolean hasRules() {
    return hasRules;
  }

  @Override
  protected void useSecret(Bytes next) {
    secret = next;
  }

  @Override
  protected void useRules(Rules next) {
    rules = next;
    names.clear();
    due = 0;
  }

  @Override
  protected @Nullable Capture snapshotForCurrentRules() {
    attempts++;
    return null;
  }

  @Override
  protected boolean isRefusal(@Nullable Object result) {
    return rules == Rules.CURRENT && REFUSED.equals(result);
  }

  /** Refuses a name that begins with "!". One that begins with "@" also sets the timer. */
  @Override
  public String apply(Entry<String> entry) {
    String name = entry.command();
    if (!name.startsWith("!") || rules == Rules.PREVIEW_9) {
      names.add(name);
    }
    due = name.startsWith("@") ? entry.time().toEpochMilli() + 5 : due;
    return name.startsWith("!") ? REFUSED : rules.name();
  }

  @Override
  public @Nullable Instant nextDeadline() {
    return due == 0 ? null : Instant.ofEpochMilli(due);
  }

  @Override
  public void onTime(Instant now) {
    names.add("timer-" + now.toEpochMilli());
    due = 0;
  }

  @Override
  public long digest() {
    return (1L << 40) + names.stream().mapToLong(String::hashCode).sum();
  }

  @Override
  public Capture snapshot() {
    if (names.contains("unstorable") && !names.contains("storable")) {
      throw new IllegalStateException("the field names has no snapshot");
    }
    String text = due + "," + String.join(",", names);
    return out -> out.write(text.getBytes(UTF_8));
  }

  @Override
  public void restore(InputStream in) throws IOException {
    List<String> stored = List.of(new String(in.readAllBytes(), UTF_8).split(","));
    due = Long.parseLong(stored.get(0));
    names.clear();
    names.addAll(stored.subList(1, stored.size()));
    if (rules == Rules.PREVIEW_9) {
      Collections.reverse(names);
    }
  }
}
