// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import io.quorate.runtime.worker.Workers;
import java.io.IOException;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The wall clock of a server's process, which a test can set. All processes share the clock of the
 * machine, so this class replaces the call with which a server reads that clock.
 */
public final class WallClock {
  private static final ClassDesc SELF = ClassDesc.of(WallClock.class.getName());

  private static volatile long errorMillis;

  private WallClock() {}

  /** Replaces {@link System#currentTimeMillis}. */
  public static long currentTimeMillis() {
    return System.currentTimeMillis() + errorMillis;
  }

  static void setError(long millis) {
    errorMillis = millis;
  }

  /** Makes the servers of this process read this clock. Fails if one has started already. */
  static void install() throws IOException, IllegalAccessException {
    AtomicBoolean hasFoundCall = new AtomicBoolean();
    CodeTransform redirection = (code, element) -> {
      if (element instanceof InvokeInstruction call
          && call.name().equalsString("currentTimeMillis")) {
        hasFoundCall.set(true);
        code.invokestatic(SELF, "currentTimeMillis", call.typeSymbol());
      } else {
        code.with(element);
      }
    };
    ClassRewrite.define(
        Workers.class, "ThreadWorkers", ClassTransform.transformingMethodBodies(redirection));
    if (!hasFoundCall.get()) {
      throw new IllegalStateException("ThreadWorkers does not read the wall clock");
    }
  }
}
