// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.model.Bytes;
import io.quorate.rehearsal.data.History;
import io.quorate.rehearsal.data.StateFile;
import io.quorate.rehearsal.driver.LoggedCommand;
import io.quorate.rehearsal.driver.Outcome;
import io.quorate.rehearsal.driver.Place;
import io.quorate.rehearsal.driver.Recoded;
import io.quorate.rehearsal.driver.Request;
import io.quorate.rehearsal.driver.Slot;
import io.quorate.rehearsal.driver.Variant;
import io.quorate.text.Printable;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A release in its JVM. Each method can throw a {@link ReleaseFailure}. */
public final class RunningRelease implements AutoCloseable {
  /** The outcomes of a batch, and the time that the digests have taken. */
  public record Outcomes(List<Outcome> all, long digestNanos) {}

  /** The texts of a command and of its outcome. The first is empty if it cannot be decoded. */
  public record Description(String command, String outcome) {}

  /** A reading of recoded bytes, with the text of the exception or of the other command. */
  public record Read(Recoded.Reading reading, String detail) {}

  /** What a release tells at its start. Only a typed service is known to have remote clients. */
  public record Traits(
      int version, boolean isTyped, boolean hasClients, boolean hasRules, String jdk) {}

  private final String name;
  private final Duration stallTimeout;
  private final Traits traits;
  private final boolean hasResultCodec;
  private ChildJvm jvm;
  private int batchSize;

  private RunningRelease(
      String name, ChildJvm jvm, Duration stallTimeout, Traits traits, boolean hasResultCodec) {
    this.hasResultCodec = hasResultCodec;
    this.name = name;
    this.jvm = jvm;
    this.stallTimeout = stallTimeout;
    this.traits = traits;
  }

  /**
   * Starts a release.
   *
   * @param hashes number of identity hashes that its JVM draws first; another for each JVM
   * @throws IllegalArgumentException if the release does not start
   */
  static RunningRelease start(
      String name,
      LaunchOptions launch,
      int hashes,
      History history,
      Duration stallTimeout,
      Workspace workspace)
      throws IOException {
    ChildJvm jvm = null;
    try {
      jvm = new ChildJvm(name, launch, hashes, workspace);
      List<String> names =
          List.of(history.cluster(), launch.stateMachine(), launch.codec(), launch.resultCodec());
      ChildJvm.Writer arguments = out -> {
        for (String each : names) {
          out.writeUTF(each);
        }
        out.writeLong(history.appliedIndex());
      };
      ChildJvm.Reader<Traits> answer = in -> new Traits(
          in.readInt(), in.readBoolean(), in.readBoolean(), in.readBoolean(), in.readUTF());
      Traits traits = jvm.call(Request.START, Slot.MAIN, stallTimeout, arguments, answer);
      return new RunningRelease(
          name, jvm, stallTimeout, traits, !launch.resultCodec().isEmpty());
    } catch (IOException | IllegalArgumentException e) {
      if (jvm != null) {
        jvm.close();
      }
      if (e instanceof ReleaseFailure) {
        throw new IllegalArgumentException(e.getMessage() + advice(e), e);
      } else if (e instanceof IllegalArgumentException) {
        throw new IllegalArgumentException("cannot start " + name + ": " + e.getMessage(), e);
      }
      throw e;
    }
  }

  private static String advice(Exception failure) {
    return String.valueOf(failure.getMessage()).contains("NoClassDefFoundError")
        ? "\nThe class path needs the application, Quorate and all their libraries."
        : "";
  }

  /** Returns the latest version of the commands that the release supports. */
  public int version() {
    return traits.version();
  }

  public Traits traits() {
    return traits;
  }

  public boolean hasResultCodec() {
    return hasResultCodec;
  }

  /** Continues after {@link #close} in the JVM of another start of this release. */
  public void takeJvmOf(RunningRelease started) {
    jvm = started.jvm;
  }

  /** Puts an empty state machine into the slot. */
  public void open(Slot slot) throws IOException {
    jvm.call(Request.OPEN, slot, stallTimeout, out -> {}, in -> true);
  }

  /** Puts a restored state machine into the slot. Returns why that has failed, or null. */
  public @Nullable String restore(Slot slot, StateFile state) throws IOException {
    ChildJvm.Writer arguments = out -> {
      out.writeUTF(state.path().toString());
      out.writeLong(state.offset());
      state.place().writeTo(out);
    };
    String failure = jvm.call(Request.RESTORE, slot, stallTimeout, arguments, in -> in.readUTF());
    return failure.isEmpty() ? null : Printable.of(failure);
  }

  /** Writes a snapshot. Returns null if the state machine has none. */
  public @Nullable StateFile snapshot(Slot slot, Path file, Place place) throws IOException {
    ChildJvm.Writer arguments = out -> {
      out.writeUTF(file.toString());
      place.writeTo(out);
    };
    return jvm.call(Request.SNAPSHOT, slot, stallTimeout, arguments, in -> in.readBoolean())
        ? new StateFile(file, 0, place)
        : null;
  }

  public long digest(Slot slot) throws IOException {
    return jvm.call(Request.DIGEST, slot, stallTimeout, out -> {}, in -> in.readLong());
  }

  /** Sends the next batch, and says after which of its commands a digest is taken. */
  public void load(List<LoggedCommand> commands, boolean[] digests) throws IOException {
    batchSize = commands.size();
    ChildJvm.Writer arguments = out -> {
      out.writeInt(batchSize);
      for (int i = 0; i < batchSize; i++) {
        commands.get(i).writeTo(out);
        out.writeBoolean(digests[i]);
      }
    };
    jvm.call(Request.LOAD, Slot.MAIN, stallTimeout, arguments, in -> true);
  }

  public Outcomes apply(Slot slot) throws IOException {
    return jvm.call(
        Request.APPLY,
        slot,
        stallTimeout,
        out -> {},
        in -> new Outcomes(list(in, batchSize, Outcome::read), in.readLong()));
  }

  /** Decodes the commands of the batch, and encodes them again. */
  public List<Recoded> recode() throws IOException {
    return jvm.call(
        Request.RECODE,
        Slot.MAIN,
        stallTimeout,
        out -> {},
        in -> list(in, in.readInt(), Recoded::read));
  }

  /** Compares commands that another release has encoded again with those of the batch. */
  public List<Read> read(List<Recoded> commands) throws IOException {
    ChildJvm.Writer arguments = out -> {
      out.writeInt(commands.size());
      for (Recoded command : commands) {
        command.writeTo(out);
      }
    };
    ChildJvm.Reader<Read> one =
        in -> new Read(Recoded.Reading.valueOf(in.readUTF()), Printable.of(in.readUTF()));
    return jvm.call(
        Request.READ, Slot.MAIN, stallTimeout, arguments, in -> list(in, commands.size(), one));
  }

  /** Returns the variants of the commands, or none if the codec is named. */
  public List<Variant> variants() throws IOException {
    return jvm.call(
        Request.VARIANTS,
        Slot.MAIN,
        stallTimeout,
        out -> {},
        in -> list(in, in.readInt(), Variant::read));
  }

  /** Tries a sample with {@link Request#DECODE} or {@link Request#VALIDATE}. */
  public boolean passes(Request check, Bytes command) throws IOException {
    ChildJvm.Writer sample = out -> LoggedCommand.writeBytes(command, out);
    return jvm.call(check, Slot.MAIN, stallTimeout, sample, in -> in.readBoolean());
  }

  private static <T> List<T> list(DataInputStream in, int size, ChildJvm.Reader<T> element)
      throws IOException {
    List<T> all = new ArrayList<>(size);
    while (all.size() < size) {
      all.add(element.read(in));
    }
    return all;
  }

  /** Describes a command of the batch that the slot has applied. */
  public Description describe(Slot slot, int position) throws IOException {
    return jvm.call(
        Request.DESCRIBE,
        slot,
        stallTimeout,
        out -> out.writeInt(position),
        in -> new Description(in.readUTF(), new String(in.readNBytes(in.readInt()), UTF_8)));
  }

  public void discard(Slot slot) throws IOException {
    jvm.call(Request.CLOSE, slot, stallTimeout, out -> {}, in -> true);
  }

  @Override
  public void close() throws IOException {
    jvm.close();
  }

  /** Returns the name for sentences, such as "the old release". */
  @Override
  public String toString() {
    return name;
  }
}
