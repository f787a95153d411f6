// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import static java.util.Objects.requireNonNull;

import io.quorate.Indexed;
import io.quorate.StateMachine;
import io.quorate.StateMachine.Capture;
import io.quorate.StatePosition;
import io.quorate.model.Bytes;
import io.quorate.runtime.context.ApplierTask;
import io.quorate.runtime.hook.StateMachineHooks;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/**
 * A leader's request for its state, with which all servers will begin the current rules.
 *
 * @param state completes with the deflated snapshot, or fails with the reason why there is none
 */
record StateForRules(CompletableFuture<Indexed<Bytes>> state) implements ApplierTask {
  /** Takes and checks the snapshot on the applier's thread, which has no commands meanwhile. */
  void capture(StateMachine<?, ?> machine, StatePosition position) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Deflater deflater = new Deflater(Deflater.BEST_SPEED);
    try {
      Capture checked = StateMachineHooks.snapshotForCurrentRules(machine);
      try (Capture capture = checked != null ? checked : machine.snapshot(position);
          OutputStream out =
              new BufferedOutputStream(new DeflaterOutputStream(bytes, deflater, 1 << 16))) {
        requireNonNull(capture, "the state machine does not implement snapshot()")
            .writeTo(out);
      }
      state.complete(new Indexed<>(Bytes.wrap(bytes.toByteArray()), position.index()));
    } catch (Throwable e) {
      state.completeExceptionally(e);
    } finally {
      deflater.end();
    }
  }
}
