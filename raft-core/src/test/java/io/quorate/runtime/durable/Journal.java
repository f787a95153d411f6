// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.DurableStateMachine;
import io.quorate.Entry;
import io.quorate.StatePosition;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** A database that appends texts, and notes each call. */
class Journal implements DurableStateMachine<String, String> {
  final List<String> calls = new CopyOnWriteArrayList<>();

  /** Sees each call before it takes effect, and may throw. */
  Consumer<String> onCall = call -> {};

  String committed = "";
  StatePosition position = StatePosition.NONE;
  private String open = "";

  /** The index of the last command that {@code apply} has received. */
  volatile long begun;

  private void call(String name) {
    calls.add(name);
    onCall.accept(name);
  }

  @Override
  public String apply(Entry<String> entry) {
    begun = entry.index();
    call(entry.command());
    open += entry.command();
    return committed + open;
  }

  @Override
  public StatePosition position() {
    return StatePosition.fromBytes(position.toBytes());
  }

  @Override
  public void endBatch(StatePosition last) {
    call("end " + last.index());
    committed += open;
    open = "";
    position = last;
  }

  @Override
  public void sync() {
    call("sync");
  }

  @Override
  public Capture snapshot(StatePosition at) {
    call("snapshot " + at.index());
    byte[] copy = committed.getBytes(UTF_8);
    return new Capture() {
      @Override
      public void writeTo(OutputStream out) throws IOException {
        call("write");
        out.write(copy);
      }

      @Override
      public void close() {
        call("release");
      }
    };
  }

  @Override
  public void restore(InputStream in, StatePosition at) throws IOException {
    call("restore " + at.index());
    committed = new String(in.readAllBytes(), UTF_8);
  }

  @Override
  public void onClosed() {
    call("closed");
    open = "";
  }
}
