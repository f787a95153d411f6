// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

import static java.util.Objects.requireNonNull;

import io.quorate.Codec;
import io.quorate.model.Bytes;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The commands that the replicas apply next, and the texts of their outcomes. */
final class Batch {
  private final List<LoggedCommand> commands = new ArrayList<>();
  private final List<Boolean> digests = new ArrayList<>();
  private final Map<Slot, OutcomeTexts> texts = new EnumMap<>(Slot.class);
  private final Codec<Object> codec;
  private final @Nullable Codec<Object> results;
  private final Pulse pulse;

  /**
   * The class of the commands if no codec is named, so that the starter or a
   * {@code TypedStateMachine} has chosen it. The two further rules in the comment of
   * {@code Release} then hold.
   */
  private final @Nullable Class<?> starterCommands;

  /** For the starter, the last command of each class. */
  private final Map<Class<?>, Object> lastCommands = new HashMap<>();

  Batch(
      Codec<Object> codec,
      @Nullable Codec<Object> results,
      @Nullable Class<?> starterCommands,
      Pulse pulse)
      throws IOException {
    for (Slot slot : Slot.values()) {
      texts.put(slot, new OutcomeTexts(slot));
    }
    this.codec = codec;
    this.results = results;
    this.starterCommands = starterCommands;
    this.pulse = pulse;
  }

  void load(DataInput in) throws IOException {
    commands.clear();
    digests.clear();
    for (int left = in.readInt(); left > 0; left--) {
      commands.add(LoggedCommand.read(in));
      digests.add(in.readBoolean());
    }
  }

  void apply(Slot slot, Replica replica, DataOutput out) throws Exception {
    OutcomeTexts described = requireNonNull(texts.get(slot));
    described.clear();
    long digestNanos = 0;
    for (int i = 0; i < commands.size(); i++) {
      long timerCalls = replica.timerCalls();
      StringBuilder text = new StringBuilder();
      Outcome outcome = apply(commands.get(i), replica, text);
      String strictFailure = replica.takeStrictFailure();
      if (strictFailure != null) {
        text.insert(0, strictFailure + (text.length() == 0 ? "" : " Without the checks: "));
      }
      String events = replica.lastEvents();
      described.add(
          events == null || outcome.hasFailed()
              ? text.toString()
              : text + " with the events " + events);
      long digest = 0;
      if (digests.get(i)) {
        long start = System.nanoTime();
        digest = replica.digest();
        digestNanos += System.nanoTime() - start;
      }
      new Outcome(
              outcome.kind(),
              outcome.result(),
              events == null ? 0 : hash(events),
              digest,
              replica.timerCalls() > timerCalls,
              strictFailure == null ? 0 : hash(strictFailure))
          .writeTo(out);
    }
    replica.endBatch();
    out.writeLong(digestNanos);
  }

  private Outcome apply(LoggedCommand command, Replica replica, StringBuilder described) {
    pulse.beatAt(command.index());
    Thread.interrupted();
    try {
      replica.followRules(command);
    } catch (Throwable e) {
      described.append("stops its server with " + Driver.describe(e));
      return new Outcome(Outcome.Kind.BROKEN, 0);
    }
    try {
      replica.fireTimers(command);
    } catch (Throwable e) {
      described.append("stops its server in a timer with " + Driver.describe(e));
      return new Outcome(Outcome.Kind.BROKEN, 0);
    }
    if (!command.reachesApply()) {
      return new Outcome(Outcome.Kind.APPLIED, 0);
    }
    boolean isDecoded = false;
    Object result;
    try {
      Object decoded = codec.decode(command.bytes());
      isDecoded = true;
      if (starterCommands != null && decoded != null) {
        lastCommands.put(decoded.getClass(), decoded);
      }
      result = replica.apply(command, decoded);
    } catch (Throwable e) {
      boolean stops = e instanceof Exception failure
          ? isDecoded && replica.isFaultOfServer(failure)
          : replica.isStoppedBy(e);
      String how = isDecoded ? "throws " : "cannot decode it: ";
      described.append((stops ? "stops its server with " : how) + Driver.describe(e));
      return new Outcome(stops ? Outcome.Kind.BROKEN : Outcome.Kind.FAILED, 0);
    }
    // The text is made at once, because later commands may change the result.
    ValueText writer = starterCommands == null ? new ValueText() : ValueText.omittingUnusedFields();
    String text = writer.of(result);
    described.append(
        writer.hasOmitted() || result instanceof Bytes ? ValueText.shown(result) : text);
    if (results != null && result != null) {
      try {
        return new Outcome(
            replica.hasTakenBack() ? Outcome.Kind.TAKEN_BACK : Outcome.Kind.APPLIED,
            hash(writer.of(results.encode(result))));
      } catch (RuntimeException e) {
        // A server applies the command nevertheless.
        return new Outcome(Outcome.Kind.OPAQUE, hash(text));
      }
    }
    return new Outcome(
        writer.isComplete() ? Outcome.Kind.APPLIED : Outcome.Kind.OPAQUE, hash(text));
  }

  /** Returns the 64-bit FNV-1a hash of the characters. */
  private static long hash(String text) {
    long hash = 0xcbf29ce484222325L;
    for (int i = 0; i < text.length(); i++) {
      hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
    }
    return hash;
  }

  void recode(DataOutput out) throws IOException {
    new Recoder(codec, pulse).recode(commands, out);
  }

  void read(DataInput in, DataOutput out) throws IOException {
    new Recoder(codec, pulse).read(commands, in, out);
  }

  void listVariants(DataOutput out) throws IOException, ReflectiveOperationException {
    List<Variant> variants = starterCommands == null
        ? List.of()
        : CommandVariants.of(starterCommands, codec, lastCommands);
    out.writeInt(variants.size());
    for (Variant variant : variants) {
      variant.writeTo(out);
    }
  }

  /** Returns whether this release decodes a command, and the check does not throw. */
  boolean passes(Bytes command, Consumer<Object> check) {
    try {
      check.accept(codec.decode(command));
      return true;
    } catch (Throwable e) {
      return false;
    }
  }

  /**
   * Writes the texts of a command and of its outcome. The first is empty if this release cannot
   * describe the command, so that {@code ReleasePair} shows the other release's text, or else the
   * bytes.
   */
  void describe(Slot slot, int position, DataOutput out) throws IOException {
    String command;
    try {
      LoggedCommand logged = commands.get(position);
      command = logged.reachesApply() ? ValueText.ofCommand(codec.decode(logged.bytes())) : "";
    } catch (Throwable e) {
      command = "";
    }
    out.writeUTF(Driver.shorten(command));
    byte[] outcome = requireNonNull(texts.get(slot)).get(position);
    out.writeInt(outcome.length);
    out.write(outcome);
  }
}
