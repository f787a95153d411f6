// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.memory;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** A Java agent that adds a call of {@link AllocationHook} to each allocation. */
public final class AllocationAgent implements ClassFileTransformer {
  private static final String HOOK = Type.getInternalName(AllocationHook.class);

  private AllocationAgent() {}

  static boolean isQuorate(String className) {
    return className.startsWith("io.quorate.")
        && !className.startsWith("io.quorate.examples.")
        && !className.startsWith("io.quorate.fixtures.");
  }

  /** Returns whether this is a class of the collections, futures and timers that Quorate calls. */
  static boolean isUtility(String className) {
    return className.startsWith("java.util.") || className.startsWith("io.netty.util.concurrent.");
  }

  /** Writes the jar of this agent, and returns the option that gives it to a JVM. */
  static String option(Path directory) throws IOException {
    Path jar = directory.resolve("agent.jar");
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.putValue("Manifest-Version", "1.0");
    attributes.putValue("Premain-Class", AllocationAgent.class.getName());
    attributes.putValue("Boot-Class-Path", jar.getFileName().toString());
    attributes.putValue("Can-Retransform-Classes", "true");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
        InputStream hook = AllocationAgent.class.getResourceAsStream("/" + HOOK + ".class")) {
      out.putNextEntry(new JarEntry(HOOK + ".class"));
      hook.transferTo(out);
    }
    return "-javaagent:" + jar;
  }

  public static void premain(String arguments, Instrumentation jvm)
      throws UnmodifiableClassException {
    jvm.addTransformer(new AllocationAgent(), true);
    for (Class<?> loaded : jvm.getAllLoadedClasses()) {
      if (isUtility(loaded.getName()) && jvm.isModifiableClass(loaded)) {
        jvm.retransformClasses(loaded);
      }
    }
  }

  @Override
  public byte[] transform(
      ClassLoader loader, String name, Class<?> loaded, ProtectionDomain domain, byte[] code) {
    String className = name.replace('/', '.');
    if (!isQuorate(className) && !isUtility(className)) {
      return null;
    }
    ClassReader reader = new ClassReader(code);
    ClassWriter writer = new ClassWriter(reader, 0);
    reader.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access, String method, String type, String signature, String[] exceptions) {
            return new HookCalls(super.visitMethod(access, method, type, signature, exceptions));
          }
        },
        0);
    return writer.toByteArray();
  }

  /** Each call follows its instruction, because stack map frames refer to the offset of a NEW. */
  private static final class HookCalls extends MethodVisitor {
    HookCalls(MethodVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
      super.visitTypeInsn(opcode, type);
      callIf(opcode == Opcodes.NEW || opcode == Opcodes.ANEWARRAY);
    }

    @Override
    public void visitIntInsn(int opcode, int operand) {
      super.visitIntInsn(opcode, operand);
      callIf(opcode == Opcodes.NEWARRAY);
    }

    /** Even a lambda without values, or the equals of a record, needs memory at its first use. */
    @Override
    public void visitInvokeDynamicInsn(String name, String type, Handle factory, Object... values) {
      super.visitInvokeDynamicInsn(name, type, factory, values);
      callIf(true);
    }

    private void callIf(boolean allocates) {
      if (allocates) {
        super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOK, "onAllocation", "()V", false);
      }
    }
  }
}
