// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import io.quorate.core.RaftCore;
import io.quorate.core.api.Input;
import io.quorate.runtime.coalescing.BusyGroups;
import io.quorate.runtime.context.LoopTask;
import java.io.IOException;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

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

  private static void filter(Class<?> neighbour, String name, String... methods)
      throws IOException, IllegalAccessException {
    Set<String> missing = new HashSet<>(List.of(methods));
    ClassRewrite.define(neighbour, name, (type, element) -> {
      if (element instanceof MethodModel method
          && missing.remove(method.methodName().stringValue())) {
        Filter filter = new Filter(method.methodName().stringValue(), method.methodTypeSymbol());
        type.transformMethod(method, MethodTransform.transformingCode(filter));
      } else {
        type.with(element);
      }
    });
    if (!missing.isEmpty()) {
      throw new IllegalStateException(name + " lacks " + missing);
    }
  }

  private record Filter(String method, MethodTypeDesc type) implements CodeTransform {
    @Override
    public void atStart(CodeBuilder code) {
      if (method.equals(EXPECT)) {
        call(code.iload(1), ConstantDescs.CD_int).istore(1);
        call(code.lload(2), ConstantDescs.CD_long).lstore(2);
      }
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
      if (element instanceof ReturnInstruction exit && exit.typeKind() != TypeKind.VOID) {
        call(code, type.returnType());
      }
      code.with(element);
    }

    private CodeBuilder call(CodeBuilder code, ClassDesc value) {
      ClassDesc self = ClassDesc.of(ForcedHeuristics.class.getName());
      return code.invokestatic(self, method, MethodTypeDesc.of(value, value));
    }
  }
}
