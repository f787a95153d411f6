// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import io.quorate.StateMachine.Capture;
import io.quorate.json.JsonSharing;
import io.quorate.json.format.ImageComparison.Difference;
import io.quorate.runtime.worker.LargeStack;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The snapshots of one state machine. Each is read back, and compared with the state.
 *
 * @param <S> type of the state
 */
public final class CheckedSnapshots<S> {
  private static final String REMEDY =
      "Store only the types that docs/use/json.md lists, or make the field transient.";

  private static final String NULL_KEY =
      "A map has the key null, which JSON lacks. Remove that entry with a command, and refuse null in validate().";

  /** Limit of the reported paths. A recursive type has paths without number. */
  private static final int MAX_REPORTED_PATHS = 10;

  private final Logger log;
  private final StoredJson<S> json;
  private final JsonSharing sharing;
  private final String machine;

  /** The paths of shared values that the log has named. Guarded by this. */
  private final Set<String> reported = new HashSet<>();

  /** Creates the snapshots of the state machine with this name. */
  public CheckedSnapshots(StoredJson<S> json, JsonSharing sharing, String machine) {
    log = LoggerFactory.getLogger(json.frontend().machine());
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
    return capture(state, hasDigest, bytes -> {});
  }

  /** Captures a state, and shows its JSON at once. */
  Capture capture(S state, boolean hasDigest, Consumer<byte[]> onJson) {
    byte[] bytes = write(json.writer(), state);
    onJson.accept(bytes);
    Object image = json.image(state, sharing, hasDigest);
    return out -> out.write(LargeStack.repeatOnOverflow(() -> {
      Object copy = json.image(read(bytes), sharing, hasDigest);
      if (compare(image, copy) != null) {
        throw new IllegalStateException(new ImageComparison(sharing, path -> {}).all(image, copy));
      }
      return bytes;
    }));
  }

  /**
   * Returns the restored copy of an empty log's state, and logs what the copy lacks. All servers
   * start with such a copy, so a loss does not make them differ.
   *
   * @throws IllegalStateException if no server may start with that copy
   */
  public S copyOfEmpty(S empty) {
    byte[] bytes;
    try {
      bytes = write(json.writer(), empty);
    } catch (IllegalStateException e) {
      if (!(e.getCause() instanceof TransientContentCheck.Refusal refusal)) {
        throw e;
      }
      S copy = read(write(json.lossyWriter(), empty));
      log.warn("{} can take no snapshots, because {}", machine, text(refusal));
      return copy;
    }
    S copy = read(bytes);
    Difference difference;
    Difference refused;
    try {
      difference = compare(json.image(empty, sharing, false), json.image(copy, sharing, false));
      refused = difference == null ? null : firstDifferenceOrSharing(empty, copy);
    } catch (Layout.ClosedException e) {
      throw e;
    } catch (RuntimeException e) {
      log.warn("{} starts with a restored copy of its empty state, without a check", machine, e);
      return copy;
    }
    // Preview 4 refuses a start for a grave first difference, and preview 3 for a lower count.
    // A state that passes one of these checks may have a log, and so must start.
    if (refused != null && refused.isGrave() && ClassCounts.isLower(json.writer(), copy, empty)) {
      throw new IllegalStateException(refused.text());
    } else if (difference != null) {
      log.warn(
          "{} starts with a restored copy of its empty state, and {}", machine, difference.text());
    }
    return copy;
  }

  /** Returns what the restored copy of an empty log's state lacks or does not share, or null. */
  public @Nullable String checkEmpty(S empty) {
    Difference difference = firstDifferenceOrSharing(empty, copyOfEmpty(empty));
    return difference == null ? null : difference.text();
  }

  private @Nullable Difference firstDifferenceOrSharing(S state, S copy) {
    return new ImageComparison(JsonSharing.REFUSE, path -> {})
        .compare(
            json.image(state, JsonSharing.REFUSE, true),
            json.image(copy, JsonSharing.REFUSE, true));
  }

  /** Returns the first difference. If there is none, it warns of the shared values. */
  private @Nullable Difference compare(@Nullable Object image, @Nullable Object copy) {
    Set<String> paths = new LinkedHashSet<>();
    ImageComparison comparison = new ImageComparison(sharing, path -> {
      if (paths.size() < MAX_REPORTED_PATHS) {
        paths.add(path);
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
      log.warn(
          "{} shares the value at {}, and a restore makes copies of it. Never change that value,"
              + " or restored servers will differ. JsonSharing can allow or refuse all sharing.",
          machine,
          path);
    }
  }

  private byte[] write(ObjectWriter writer, S state) {
    try {
      return writer.writeValueAsBytes(state);
    } catch (TransientContentCheck.Refusal e) {
      throw new IllegalStateException(text(e), e);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(whyUnwritable(e), e);
    }
  }

  private String whyUnwritable(JsonProcessingException failure) {
    if (json.frontend().refusesClosedClasses()
        && failure instanceof InvalidDefinitionException invalid
        && invalid.getType() != null) {
      Class<?> type = invalid.getType().getRawClass();
      if (!JdkValues.isOfJdk(type)
          && !type.getModule().isOpen(type.getPackageName(), ObjectWriter.class.getModule())) {
        return Layout.howToOpen(type);
      }
    }
    return "the state cannot be written. "
        + (failure.getOriginalMessage().startsWith("Null key") ? NULL_KEY : remedy()) + " "
        + failure;
  }

  private String remedy() {
    FormatWalk walk = new FormatWalk(json, record -> null);
    walk.describe(json.type(), "state");
    return walk.problems().isEmpty() ? REMEDY : String.join(" ", walk.problems());
  }

  private static String text(TransientContentCheck.Refusal refusal) {
    return "a restore would change state" + refusal.pathAndReason();
  }

  private S read(byte[] bytes) {
    try {
      return json.read(bytes);
    } catch (IOException e) {
      throw new IllegalStateException(
          "a restore could not read the state. " + remedy() + " " + e, e);
    }
  }
}
