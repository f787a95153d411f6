// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import io.quorate.runtime.worker.Workers;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * The wall clock of a server's process, which a test can set. All processes share the clock of the
 * machine, so this class replaces the call with which a server reads that clock.
 */
public final class WallClock {
  /** A class literal would load the class before it is changed. */
  private static final String READER = "io.quorate.runtime.worker.ThreadWorkers";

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
    ClassReader reader = new ClassReader(READER);
    ClassWriter writer = new ClassWriter(reader, 0);
    Redirection redirection = new Redirection(writer);
    reader.accept(redirection, 0);
    if (!redirection.hasFoundCall) {
      throw new IllegalStateException(READER + " does not read the wall clock");
    }
    MethodHandles.privateLookupIn(Workers.class, MethodHandles.lookup())
        .defineClass(writer.toByteArray());
  }

  private static final class Redirection extends ClassVisitor {
    private boolean hasFoundCall;

    Redirection(ClassVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public MethodVisitor visitMethod(
        int access, String method, String type, String signature, String[] exceptions) {
      return new MethodVisitor(
          api, super.visitMethod(access, method, type, signature, exceptions)) {
        @Override
        public void visitMethodInsn(
            int opcode, String owner, String name, String descriptor, boolean isInterface) {
          boolean isClock = name.equals("currentTimeMillis");
          hasFoundCall |= isClock;
          String target = isClock ? Type.getInternalName(WallClock.class) : owner;
          super.visitMethodInsn(opcode, target, name, descriptor, isInterface);
        }
      };
    }
  }
}
