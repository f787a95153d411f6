// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.quorate.StateMachine;
import io.quorate.json.format.CheckedSnapshots;
import io.quorate.json.format.Measure;
import io.quorate.json.format.Reading;
import io.quorate.json.format.Reflection;
import io.quorate.json.format.StoredJson;
import io.quorate.json.format.StreamedSnapshots;
import io.quorate.runtime.hook.FrozenDigest;
import io.quorate.runtime.hook.Rules;
import io.quorate.runtime.hook.StateReleasedException;
import io.quorate.runtime.hook.StateSize;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The digests and the snapshots of a typed state. They read a frozen state on another thread if
 * they can, and otherwise the state itself.
 *
 * @param <S> type of the state
 */
public final class StateReaders<S> {
  private final TrackedState<S> tracked;
  private final StoredJson<S> json;
  private final CheckedSnapshots<S> whole;
  private final StreamedSnapshots<S> streamed;
  private final Consumer<StateSize> sizes;

  /** Whether the JSON of the state is an object of which a reader ignores further members. */
  private final boolean canMarkTwins;

  /** The number of the state's faults at the last whole check that has passed. */
  private volatile long checkedFaults;

  /**
   * Creates the readers of one state machine.
   *
   * @param sizes gets the size of the state at each digest, on any thread
   */
  public StateReaders(
      TrackedState<S> tracked,
      StoredJson<S> json,
      CheckedSnapshots<S> whole,
      Consumer<StateSize> sizes) {
    this.tracked = tracked;
    this.json = json;
    this.whole = whole;
    this.sizes = sizes;
    streamed = new StreamedSnapshots<>(json, whole);
    Form root = tracked.places.root.formOf(tracked.get());
    canMarkTwins = root.isFieldwise && !Reflection.hasAnnotation(root.type, JsonTypeInfo.class);
  }

  /** Returns the digest of the state. */
  public long digest() {
    return report(
        json.measure(tracked.get(), Reading.DIRECT),
        IndexSize.of(tracked.places, tracked.get()),
        isStreamed());
  }

  private long report(Measure measure, long indexBytes, boolean isStreamed) {
    sizes.accept(
        isStreamed
            ? measure.withStreamedCheck(indexBytes, streamed.needsWholeCopy())
            : measure.withWholeCheck(indexBytes));
    return measure.digest();
  }

  /** Freezes the state for a digest, or returns null if it cannot be frozen. */
  public @Nullable FrozenDigest digestLater() {
    if (!tracked.places.canFreeze) {
      return null;
    }
    long indexBytes = IndexSize.of(tracked.places, tracked.get());
    boolean isStreamed = isStreamed();
    Frozen<S> frozen = tracked.freeze();
    return new FrozenDigest() {
      @Override
      public long getAsLong() {
        try (frozen) {
          Measure measure = json.measure(frozen.root(), frozen);
          var _ = frozen.root(); // A released state yields nothing.
          return report(measure, indexBytes, isStreamed);
        } catch (StateReleasedException _) {
          return StateMachine.NO_DIGEST;
        }
      }

      @Override
      public void close() {
        frozen.close();
      }
    };
  }

  /**
   * A fingerprint does not show sharing or comparators, so it needs the verdicts of the commits.
   */
  private boolean isStreamed() {
    Places places = tracked.places;
    return places.canFreeze && places.canCopy && tracked.faults == checkedFaults;
  }

  /** Captures a state under the old rules, and also checks its restore under the current ones. */
  public StateMachine.Capture snapshotForCurrentRules() {
    long digest = digest();
    StateMachine.Capture capture = snapshot();
    return out -> {
      var bytes = new ByteArrayOutputStream();
      capture.writeTo(bytes);
      if (json.digest(json.decode(new ByteArrayInputStream(bytes.toByteArray()), Rules.CURRENT))
          != digest) {
        throw new IllegalStateException(
            "a constructor of the state depends on the class or the order of a hash table that it gets");
      }
      bytes.writeTo(out);
    };
  }

  /** Captures the state. */
  public StateMachine.Capture snapshot() {
    Twins twins = tracked.places.journal.twins;
    boolean hasMarks = canMarkTwins && twins.areShared();
    if (isStreamed()) {
      Frozen<S> frozen = tracked.freeze();
      return streamed.capture(
          frozen,
          out -> hasMarks
              ? TwinMarks.of(
                      json.declared(),
                      frozen.root(),
                      frozen,
                      node -> frozen.groupOf(twins.of(node)))
                  .addTo(out)
              : out);
    }
    TwinMarks marks = hasMarks
        ? TwinMarks.of(json.declared(), tracked.get(), Reading.DIRECT, twins::groupOf)
        : null;
    long faults = tracked.faults;
    StateMachine.Capture capture = whole.capture(tracked.get(), tracked.rules);
    return out -> {
      capture.writeTo(marks == null ? out : marks.addTo(out));
      checkedFaults = faults;
    };
  }

  /** What replaces the state by the one that some JSON has. */
  public interface Loader {
    /** Reads the JSON, and continues with its state. */
    void load(InputStream json) throws IOException;
  }

  /** Continues with the state of a snapshot. */
  public void restore(InputStream snapshot, Loader loader) throws IOException {
    Map<Long, Twins.Group> groups = new HashMap<>();
    loader.load(canMarkTwins ? TwinMarks.read(snapshot, groups) : snapshot);
    TwinMarks.apply(groups, json.declared(), tracked.get(), tracked.places.journal.twins);
  }
}
