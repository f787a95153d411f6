// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import io.quorate.StateMachine.Capture;
import io.quorate.json.JsonSharing;
import io.quorate.json.JsonStateMachine;
import io.quorate.runtime.hook.Rules;
import io.quorate.runtime.worker.LargeStack;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The snapshots of one state machine. Each is read back, and compared with the state.
 *
 * @param <S> type of the state
 */
public final class CheckedSnapshots<S> {

  private static final Logger LOG = LoggerFactory.getLogger(JsonStateMachine.class);

  /** Limit of the reported paths. A recursive type has paths without number. */
  private static final int MAX_REPORTED_PATHS = 10;

  private final StoredJson<S> json;
  private final JsonSharing sharing;
  private final String machine;

  /** The paths of shared values that the log has named. Guarded by this. */
  private final Set<String> reported = new HashSet<>();

  /** Creates the snapshots of the state machine with this name. */
  public CheckedSnapshots(StoredJson<S> json, JsonSharing sharing, String machine) {

    this.json = json;
    this.sharing = sharing;
    this.machine = machine;
  }

  /**
   * Captures a state. The library deletes the log behind a snapshot, so the capture writes nothing
   * unless a restore gives the same state.
   *
   * @param hasDigest whether the state machine uses {@link StoredJson#digest}
   */
  public Capture capture(S state, boolean hasDigest) {
    return capture(state, hasDigest, Standard.PLAIN);
  }

  /** Captures a typed state, which has a digest. */
  public Capture capture(S state, Rules rules) {
    return capture(state, true, rules == Rules.CURRENT ? Standard.TRACKED : Standard.PLAIN);
  }

  private Capture capture(S state, boolean hasDigest, Standard standard) {
    requireHeap(state, Reading.DIRECT);
    byte[] bytes = write(state);
    Object image = json.image(state, standard, sharing, hasDigest);
    return out -> {
      check(image, bytes, standard, hasDigest);
      out.write(bytes);
    };
  }

  /** Throws unless a restore of a frozen state's JSON gives the same state. */
  void check(FrozenState<S> frozen) throws IOException {
    Object image = LargeStack.repeatOnOverflow(() -> {
      requireHeap(frozen.root(), frozen);
      return StoredJson.walking(() -> StateImage.of(json.declared(), frozen, sharing));
    });
    check(
        image,
        LargeStack.repeatOnOverflow(() -> write(frozen.copy())),
        Standard.TRACKED,
        /* hasDigest= */ true);
  }

  private void check(@Nullable Object image, byte[] bytes, Standard standard, boolean hasDigest)
      throws IOException {
    List<Difference> differences = LargeStack.repeatOnOverflow(() -> {
      Object copy = json.image(read(bytes, standard), standard, sharing, hasDigest);
      return compare(image, copy, standard) == null
          ? List.of()
          : differences(image, copy, standard);
    });
    if (!differences.isEmpty()) {
      throw new IllegalStateException(
          differences.stream().map(CheckedSnapshots::text).collect(Collectors.joining(" Also, ")));
    }
  }

  private void requireHeap(S state, Reading reading) {
    Measure measure;
    try {
      measure = json.measure(state, reading);
    } catch (IllegalStateException _) {
      return; // Jackson fails too, and names the field.
    }
    requireHeap(measure.ofWholeCheck());
  }

  /**
   * Throws unless a check may fit into the heap, because an {@code OutOfMemoryError} ends the
   * server.
   */
  static void requireHeap(long bytes) {
    if (bytes > HeapCount.MAX_BYTES) {
      throw new IllegalStateException("the check of this snapshot needs about " + (bytes >> 20)
          + " MiB of heap, and the JVM has " + (HeapCount.MAX_BYTES >> 20) + " MiB. Raise -Xmx");
    }
  }

  /**
   * Returns the restored copy of an empty log's state, with which all servers start.
   *
   * @param problems gets each thing that the copy lacks, with its repair
   * @return null if there is no copy
   */
  public @Nullable S copyOfEmpty(S empty, Consumer<String> problems) {
    try {
      S copy = read(write(empty), Standard.PLAIN);
      for (Difference each : differences(
          json.image(empty, Standard.PLAIN, sharing, false),
          json.image(copy, Standard.PLAIN, sharing, false),
          Standard.PLAIN)) {
        problems.accept(each.text("state") + " If a server has run with this declaration, its"
            + " state had " + each.arrival() + " there, so start with that to keep the state.");
      }
      return copy;
    } catch (IllegalStateException e) {
      problems.accept(String.valueOf(e.getMessage()));
      return null;
    }
  }

  private List<Difference> differences(
      @Nullable Object image, @Nullable Object copy, Standard standard) {
    return new ImageComparison(standard, sharing, path -> {}).all(image, copy);
  }

  /** Returns the first difference. If there is none, it warns of the shared values. */
  private @Nullable Difference compare(
      @Nullable Object image, @Nullable Object copy, Standard standard) {
    Set<String> paths = new LinkedHashSet<>();
    ImageComparison comparison = new ImageComparison(standard, sharing, path -> {
      if (paths.size() < MAX_REPORTED_PATHS) {
        paths.add("state" + path);
      }
    });
    Difference difference = comparison.compare(image, copy);
    if (difference == null) {
      paths.forEach(this::warnOfSharing);
    }
    return difference;
  }

  private synchronized void warnOfSharing(String path) {
    if (reported.size() < MAX_REPORTED_PATHS && reported.add(path)) {
      LOG.warn(
          "{} shares the value at {}, and a restore makes copies of it. Never change that value,"
              + " or restored servers will differ. JsonSharing can allow or refuse all sharing.",
          machine,
          path);
    }
  }

  private byte[] write(S state) {
    try {
      return json.write(state);
    } catch (IOException e) {
      throw failure(e);
    }
  }

  private S read(byte[] bytes, Standard standard) {
    try {
      return json.decode(
          new ByteArrayInputStream(bytes), standard == Standard.TRACKED ? Rules.CURRENT : null);
    } catch (IOException e) {
      throw failure(e);
    } catch (IllegalArgumentException e) {
      throw failure(e.getCause() instanceof IOException cause ? cause : e);
    }
  }

  IllegalStateException failure(Exception cause) {
    return new IllegalStateException(
        "a restore would change " + json.explain(cause, "state"), cause);
  }

  private static String text(Difference difference) {
    return "a restore would change " + difference.text("state");
  }
}
