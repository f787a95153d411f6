// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

import io.quorate.StateMachine;
import java.nio.file.Path;

/** The source of a release's state machines. */
interface MachineFactory {
  /** Returns a new state machine, which gets this empty directory if it asks for one. */
  StateMachine<Object, Object> stateMachine(Path directory) throws ReflectiveOperationException;
}
