// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.DurableStateMachine;
import io.quorate.Entry;
import io.quorate.StatePosition;
import io.quorate.testing.DurableWorkload;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The contract kit finds the usual mistakes of a state on disk. */
@Tag("slow")
class DurableStateContractTest {
  enum Mistake {
    NONE,
    FORGETS_POSITION,
    READS_ONLY_COMMITS,
    NO_SAVEPOINT,
    COMMITS_AT_CLOSE,
    WRITES_EACH_COMMAND,
    COMMITS_IN_SYNC,
    CAPTURES_LATE,
    RESTORES_IN_PLACE,
    SEQUENCE_JUMPS_IN_STATE,
    SEQUENCE_JUMPS_IN_RESULT
  }

  /** A sum in a file, with its position. A negative command throws after its write. */
  private static final class Sum implements DurableStateMachine<Long, Long> {
    private final Path file;
    private final Mistake mistake;
    private long committed;
    private long open;
    private StatePosition position = StatePosition.NONE;

    /** The numbers that a sequence has reserved, and loses in a crash. */
    private final long jump;

    Sum(Path directory, Mistake mistake) throws IOException {
      this.file = directory.resolve("sum");
      this.mistake = mistake;
      this.jump = Files.exists(directory.resolve("open")) ? 32 : 0;
      Files.writeString(directory.resolve("open"), "");
      if (Files.exists(file)) {
        load(Files.readAllBytes(file));
      }
    }

    private void load(byte[] bytes) {
      committed = bytes.length == 0 ? 0 : ByteBuffer.wrap(bytes).getLong();
      open = committed;
      position = StatePosition.fromBytes(
          Arrays.copyOfRange(bytes, Math.min(bytes.length, Long.BYTES), bytes.length));
    }

    private byte[] bytes(long sum) {
      byte[] last = position.toBytes();
      return ByteBuffer.allocate(Long.BYTES + last.length)
          .putLong(sum)
          .put(last)
          .array();
    }

    private void writeIf(Mistake cause) {
      try {
        if (mistake == cause) {
          Files.write(file, bytes(open));
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public Long apply(Entry<Long> entry) {
      long before = open;
      open += entry.command() + (mistake == Mistake.SEQUENCE_JUMPS_IN_STATE ? jump : 0);
      if (entry.command() < 0) {
        open = mistake == Mistake.NO_SAVEPOINT ? open : before;
        throw new IllegalArgumentException("negative");
      }
      writeIf(Mistake.WRITES_EACH_COMMAND);
      if (mistake == Mistake.SEQUENCE_JUMPS_IN_RESULT) {
        return before + jump;
      }
      return mistake == Mistake.READS_ONLY_COMMITS ? committed : before;
    }

    @Override
    public StatePosition position() {
      return position;
    }

    @Override
    public void endBatch(StatePosition last) throws IOException {
      if (open != committed || mistake != Mistake.FORGETS_POSITION) {
        position = last;
      }
      committed = open;
      Files.write(file, bytes(committed));
    }

    @Override
    public void sync() {
      writeIf(Mistake.COMMITS_IN_SYNC);
    }

    @Override
    public Capture snapshot(StatePosition at) {
      byte[] now = bytes(committed);
      return out -> out.write(mistake == Mistake.CAPTURES_LATE ? bytes(committed) : now);
    }

    @Override
    public void restore(InputStream in, StatePosition at) throws IOException {
      if (mistake == Mistake.RESTORES_IN_PLACE) {
        try (OutputStream out = Files.newOutputStream(file)) {
          in.transferTo(out);
        }
      } else {
        Files.write(file, in.readAllBytes());
      }
      load(Files.readAllBytes(file));
    }

    @Override
    public void onClosed() throws IOException {
      Files.delete(file.resolveSibling("open"));
      writeIf(Mistake.COMMITS_AT_CLOSE);
    }
  }

  private record Sums(Mistake mistake) implements DurableWorkload<Long, Long, Sum> {
    @Override
    public Sum open(Path directory) throws IOException {
      return new Sum(directory, mistake);
    }

    @Override
    public Codec<Long> codec() {
      return Codec.int64();
    }

    @Override
    public Long command(RandomGenerator random, long number) {
      return number % 23 == 13 ? -number : number;
    }

    @Override
    public Object digest(Sum sum) {
      return sum.committed;
    }
  }

  private static List<String> brokenRules(Mistake mistake) {
    return DurableStateContract.checks(new Sums(mistake)).stream()
        .filter(check -> {
          try {
            check.body().run();
            return false;
          } catch (AssertionError _) {
            return true;
          } catch (Exception e) {
            throw new IllegalStateException(check.name(), e);
          }
        })
        .map(ContractCheck::name)
        .toList();
  }

  @Test
  @DisplayName("a right state passes the contract")
  void right() {
    assertThat(brokenRules(Mistake.NONE)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "FORGETS_POSITION, keeps its position",
    "READS_ONLY_COMMITS, wherever batches end",
    "NO_SAVEPOINT, command that throws",
    "COMMITS_AT_CLOSE, drops an open batch",
    "WRITES_EACH_COMMAND, crash at any step",
    "SEQUENCE_JUMPS_IN_STATE, crash at any step",
    "SEQUENCE_JUMPS_IN_STATE, crash in a restore",
    "SEQUENCE_JUMPS_IN_RESULT, crash at any step",
    "COMMITS_IN_SYNC, syncs beside",
    "CAPTURES_LATE, captures one moment",
    "RESTORES_IN_PLACE, snapshot is damaged",
    "RESTORES_IN_PLACE, crash in a restore"
  })
  @DisplayName("each mistake breaks its rule")
  void mistakes(Mistake mistake, String rule) {
    assertThat(brokenRules(mistake)).anyMatch(name -> name.contains(rule));
  }
}
