// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.machine;

import io.quorate.StateMachine.Capture;
import io.quorate.runtime.storage.SeekableCapture;
import io.quorate.testing.simulation.run.Run;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/** A capture that a server can keep and send without a copy, like one of a StateDirectory. */
final class SimulatedCapture implements SeekableCapture {
  /** The checkpoint behind the bytes, which may have changed when a server reads their end. */
  interface Checkpoint {
    void beforeEnd(byte[] content) throws IOException;
  }

  private final Run run;
  private final Capture capture;
  private final Checkpoint checkpoint;
  private byte[] content = new byte[0];

  SimulatedCapture(Run run, Capture capture, Checkpoint checkpoint) {
    this.run = run;
    this.capture = capture;
    this.checkpoint = checkpoint;
  }

  @Override
  public void writeTo(OutputStream out) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    capture.writeTo(bytes);
    content = bytes.toByteArray();
    out.write(content);
  }

  @Override
  public void read(long offset, ByteBuffer target) throws IOException {
    if (offset + target.remaining() == content.length) {
      run.tally().outcome("database: kept capture read to its end");
      checkpoint.beforeEnd(content);
    }
    target.put(content, (int) offset, target.remaining());
  }

  @Override
  public void close() throws IOException {
    content = new byte[0];
    capture.close();
  }
}
