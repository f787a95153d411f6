// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.files;

import io.quorate.DurableStateMachine;
import io.quorate.Entry;
import io.quorate.StatePosition;
import io.quorate.TimedStateMachine;
import io.quorate.runtime.storage.SeekableCapture;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A user's state machine that tells its {@link CrashingFiles} of each step. */
public sealed class SteppedState<C, R, S> extends WrappedHooks
    implements DurableStateMachine<C, R> {
  /** The form for a state machine with timers, which a node treats differently at its start. */
  private static final class Timed<C, R, S> extends SteppedState<C, R, S>
      implements TimedStateMachine<C, R> {
    private final TimedStateMachine<?, ?> timers;

    Timed(S machine, DurableStateMachine<C, R> calls, CrashingFiles files) {
      super(machine, calls, files);
      this.timers = (TimedStateMachine<?, ?>) calls;
    }

    @Override
    public @Nullable Instant nextDeadline() {
      return timers.nextDeadline();
    }

    @Override
    public void onTime(Instant now) {
      timers.onTime(now);
    }
  }

  private final S machine;
  private final DurableStateMachine<C, R> calls;
  private final CrashingFiles files;
  private final List<Capture> captures = new ArrayList<>();
  private boolean isClosed;

  static <C, R, S> SteppedState<C, R, S> of(
      S machine, DurableStateMachine<C, R> calls, CrashingFiles files) {
    return calls instanceof TimedStateMachine
        ? new Timed<>(machine, calls, files)
        : new SteppedState<>(machine, calls, files);
  }

  private SteppedState(S machine, DurableStateMachine<C, R> calls, CrashingFiles files) {
    this.machine = machine;
    this.calls = calls;
    this.files = files;
  }

  /** Returns the user's object. */
  public S machine() {
    return machine;
  }

  @Override
  protected Object wrapped() {
    return calls;
  }

  @Override
  public R apply(Entry<C> entry) {
    return calls.apply(entry);
  }

  @Override
  public StatePosition position() throws Exception {
    return calls.position();
  }

  @Override
  public void endBatch(StatePosition position) throws Exception {
    files.onStep();
    calls.endBatch(position);
    files.onStep();
  }

  @Override
  public void sync() throws Exception {
    calls.sync();
    files.onSynced();
  }

  @Override
  public Capture snapshot(StatePosition position) {
    Capture capture = calls.snapshot(position);
    captures.add(capture);
    files.onStep();
    class Tracked implements Capture {
      @Override
      public void writeTo(OutputStream out) throws IOException {
        capture.writeTo(out);
      }

      @Override
      public void close() throws IOException {
        if (captures.remove(capture)) {
          capture.close();
        }
      }
    }
    class Seekable extends Tracked implements SeekableCapture {
      @Override
      public void read(long offset, ByteBuffer target) throws IOException {
        ((SeekableCapture) capture).read(offset, target);
      }
    }
    return capture instanceof SeekableCapture ? new Seekable() : new Tracked();
  }

  @Override
  public void restore(InputStream in, StatePosition position) throws IOException {
    calls.restore(new SteppedInput(in, files::onStep), position);
    files.onStep();
  }

  @Override
  public void validate(C command) {
    calls.validate(command);
  }

  @Override
  public boolean isFaultOfServer(Exception failure) {
    return calls.isFaultOfServer(failure);
  }

  @Override
  public int version() {
    return calls.version();
  }

  @Override
  public long digest() {
    return calls.digest();
  }

  @Override
  public void onClosed() throws Exception {
    if (!isClosed) {
      isClosed = true;
      calls.onClosed();
    }
  }

  /** Frees what the end of a process would free. */
  void release() {
    try {
      while (!captures.isEmpty()) {
        captures.remove(0).close();
      }
      onClosed();
    } catch (Exception e) {
      throw new IllegalStateException("the state machine failed to close: " + e, e);
    }
  }
}
