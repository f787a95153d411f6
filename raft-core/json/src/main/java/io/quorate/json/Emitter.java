// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import io.quorate.Codec;
import io.quorate.json.events.EventRing;
import io.quorate.json.format.StoredJson;
import io.quorate.json.format.VersionMarks;
import io.quorate.json.format.typed.FormatLog;
import io.quorate.model.Bytes;
import io.quorate.runtime.hook.LostEvent;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the events of one state machine for its ring. Nothing here throws, because an event must
 * not change the outcome of a command: the servers of an earlier release would not emit it.
 *
 * <p>A command may hand its context to other threads, so the events of a call are added under a
 * lock.
 */
final class Emitter {
  final EventRing ring = new EventRing();
  private final @Nullable StoredJson<Object> json;
  private final @Nullable Codec<Object> codec;
  private final int marked;
  private final MistakeCheck<?> check;

  /** The cluster's version at the entry that is being applied. */
  private int version = 1;

  /** The context of the call that runs, and its thread. */
  private @Nullable CommandContext running;

  private @Nullable Thread thread;

  /** Whether an event has come after its call, and the ring does not show that gap yet. */
  private volatile boolean hasLateEvent;

  /** Why the call that runs has lost an event. */
  private @Nullable LostEvent pending;

  private volatile @Nullable LostEvent lost;

  Emitter(@Nullable StoredJson<Object> json, MistakeCheck<?> check) {
    this.json = json;
    this.check = check;
    codec = json == null ? null : json.resultCodec();
    marked = json == null ? 1 : VersionMarks.declaredBy(json.type()).version();
  }

  void beforeEntry(long index, int version) {
    ring.moveTo(index);
    this.version = version;
    if (hasLateEvent) {
      hasLateEvent = false;
      ring.addGap();
      ring.end(/* isKept= */ true);
    }
  }

  /** Returns the context of a command or a timer of the present entry. */
  CommandContext contextAt(Instant time) {
    // Another thread gets the context only from this one, and then sees both fields.
    thread = Thread.currentThread();
    running = new CommandContext(ring.index(), time, version, this);
    return running;
  }

  @SuppressWarnings("ReferenceEquality")
  synchronized void emit(@Nullable Object event, CommandContext context) {
    if (context != running && Thread.currentThread() != thread) {
      if (!context.isTakenBack) {
        LostEvent late = new LostEvent(
            context.index(),
            context.time(),
            "it was emitted after its command had returned. Emit it before that, on the thread"
                + " that calls the command.");
        lost = late;
        hasLateEvent = true;
        FormatLog.onLostEvent(late);
      }
      return;
    }
    Instant time = context.time();
    try {
      ring.add(encode(event));
    } catch (RuntimeException | StackOverflowError e) {
      ring.addGap();
      pending = new LostEvent(ring.index(), time, Objects.toString(e.getMessage(), e.toString()));
    }
  }

  private Bytes encode(@Nullable Object event) {
    if (json == null || codec == null || !json.type().getRawClass().isInstance(event)) {
      throw new IllegalArgumentException(
          (event == null ? "null" : event.getClass().getName())
              + " is no declared event. Name its sealed interface in withEvents.");
    }
    VersionMarks used = marked > version ? json.writtenMarksOf(event) : null;
    if (used != null && used.version() > version) {
      throw new IllegalArgumentException(used.place() + " is emitted at version " + version
          + ". Emit it only if context.version() is at least " + used.version() + ".");
    }
    return codec.encode(event);
  }

  /** Ends a call. Its events stay exactly if its changes do. */
  synchronized void end(boolean isKept) {
    if (running != null) {
      running.isTakenBack = !isKept;
    }
    running = null;
    thread = null;
    ring.end(isKept);
    if (pending != null && isKept) {
      lost = pending;
      FormatLog.onLostEvent(pending);
      check.report("an event is lost: " + pending.reason());
    }
    pending = null;
  }

  /** Returns the last event that was lost, or null. Any thread may call it. */
  @Nullable
  LostEvent lost() {
    return lost;
  }

  /** Returns the events of the last entry as a text, or null if the service declares none. */
  @Nullable
  String describeLast() {
    LostEvent last = lost;
    if (last != null && last.index() == ring.index()) {
      return "a lost one (" + last.reason() + ")";
    }
    return json == null
        ? null
        : ring.last().stream().map(Bytes::toUtf8).toList().toString();
  }
}
