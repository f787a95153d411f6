// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring.json;

import io.quorate.StateMachine.Capture;
import io.quorate.model.Internal;
import io.quorate.spring.JsonSharing;

/**
 * The snapshots of one state machine. Each is read back, and compared with the state.
 *
 * @param <S> type of the state
 */
@Internal
public final class CheckedSnapshots<S> {
  final io.quorate.json.format.CheckedSnapshots<S> snapshots;

  /** Creates the snapshots of the state machine with this name. */
  public CheckedSnapshots(StoredJson<S> json, JsonSharing sharing, String machine) {
    snapshots = new io.quorate.json.format.CheckedSnapshots<>(
        json.format, io.quorate.json.JsonSharing.valueOf(sharing.name()), machine);
  }

  /**
   * Captures a state. The capture writes nothing unless a restore gives the same state.
   *
   * @param hasDigest whether the state machine uses {@link StoredJson#digest}
   */
  public Capture capture(S state, boolean hasDigest) {
    return snapshots.capture(state, hasDigest);
  }

  /**
   * Returns the restored copy of an empty log's state, and logs what the copy lacks.
   *
   * @throws IllegalStateException if no server may start with that copy
   */
  public S copyOfEmpty(S empty) {
    return snapshots.copyOfEmpty(empty);
  }
}
