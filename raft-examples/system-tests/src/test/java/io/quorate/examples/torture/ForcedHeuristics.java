// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import io.quorate.core.RaftCore;
import io.quorate.core.api.Input;
import io.quorate.runtime.coalescing.BusyGroups;
import io.quorate.runtime.context.LoopTask;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Forces thrifty replication, commit coalescing and the lingering of proposals on in a server's
 * process, because the load of the torture test is too light for them. The library has no such
 * switches, so each public method here filters the result of the library's method of the same name.
 */
public final class ForcedHeuristics {
  private static final Set<String> USED = ConcurrentHashMap.newKeySet();

  /** The one method whose arguments are filtered instead. */
  private static final String EXPECT = "expect";

  private ForcedHeuristics() {}

  /** Changes the classes. Fails if a server has started already, or if a method is missing. */
  static void install() throws IOException, IllegalAccessException {
    filter(Input.class, "CoreOptions", "commitDelay", "busyGroups");
    filter(RaftCore.class, "Thrift", "isAllowed", "holdsBack");
    filter(LoopTask.class, "ProposalLinger", EXPECT, "postIfAwaiting");
    filter(LoopTask.class, "DeferredInputs", "putOff");
    filter(BusyGroups.class, "CoalescingPolicy", "isAwaited");
  }

  /** Returns a delay within which the next command usually arrives. */
  public static long commitDelay(long usual) {
    return Math.max(usual, TimeUnit.MILLISECONDS.toNanos(20));
  }

  public static int busyGroups(int usual) {
    return 1;
  }

  /** Also overrules the failed commands, of which the test nearly always has one in the log. */
  public static boolean isAllowed(boolean usual) {
    return true;
  }

  /** Ends the coalescing for a part of each second, whatever requests wait. */
  public static boolean isAwaited(boolean usual) {
    return System.currentTimeMillis() % 1000 < 250;
  }

  /** Lets a single caller count as enough callers to wait for. */
  public static int expect(int callers) {
    return 4 * callers;
  }

  /** Lets the wait end later, because the callers answer through a pipe. */
  public static long expect(long now) {
    return now + TimeUnit.MILLISECONDS.toNanos(3);
  }

  public static boolean holdsBack(boolean isHeld) {
    return report("thrifty replication", isHeld);
  }

  public static boolean putOff(boolean isPutOff) {
    return report("commit coalescing", isPutOff);
  }

  public static boolean postIfAwaiting(boolean lingers) {
    return report("lingering", lingers);
  }

  /** Tells the test when a heuristic first delays something in this process. */
  private static boolean report(String heuristic, boolean delays) {
    if (delays && USED.add(heuristic)) {
      System.out.println("forced " + heuristic);
    }
    return delays;
  }

  /** Takes another class of the package, because a literal would load the class unchanged. */
  private static void filter(Class<?> neighbour, String name, String... methods)
      throws IOException, IllegalAccessException {
    ClassReader reader = new ClassReader(neighbour.getPackageName() + "." + name);
    ClassWriter writer = new ClassWriter(reader, 0);
    Set<String> missing = new HashSet<>(List.of(methods));
    reader.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access, String method, String type, String signature, String[] exceptions) {
            MethodVisitor next = super.visitMethod(access, method, type, signature, exceptions);
            return missing.remove(method)
                ? new Filter(next, method, Type.getReturnType(type))
                : next;
          }
        },
        0);
    if (!missing.isEmpty()) {
      throw new IllegalStateException(name + " lacks " + missing);
    }
    MethodHandles.privateLookupIn(neighbour, MethodHandles.lookup())
        .defineClass(writer.toByteArray());
  }

  private static final class Filter extends MethodVisitor {
    private final String method;
    private final Type result;

    Filter(MethodVisitor next, String method, Type result) {
      super(Opcodes.ASM9, next);
      this.method = method;
      this.result = result;
    }

    @Override
    public void visitCode() {
      super.visitCode();
      if (method.equals(EXPECT)) {
        visitVarInsn(Opcodes.ILOAD, 1);
        call(Type.INT_TYPE);
        visitVarInsn(Opcodes.ISTORE, 1);
        visitVarInsn(Opcodes.LLOAD, 2);
        call(Type.LONG_TYPE);
        visitVarInsn(Opcodes.LSTORE, 2);
      }
    }

    @Override
    public void visitInsn(int opcode) {
      if (opcode == Opcodes.IRETURN || opcode == Opcodes.LRETURN) {
        call(result);
      }
      super.visitInsn(opcode);
    }

    private void call(Type value) {
      visitMethodInsn(
          Opcodes.INVOKESTATIC,
          Type.getInternalName(ForcedHeuristics.class),
          method,
          Type.getMethodDescriptor(value, value),
          false);
    }
  }
}
