// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.memory;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodBuilder;
import java.lang.classfile.MethodElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.attribute.StackMapTableAttribute;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/** A Java agent that adds a call of {@link AllocationHook} to each allocation. */
public final class AllocationAgent implements ClassFileTransformer {
  private static final String HOOK = AllocationHook.class.getName().replace('.', '/');

  /** New stack maps would need the classes that a method names, so the old ones are kept. */
  private static final ClassFile FILES = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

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
    var attributes = manifest.getMainAttributes();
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
    // The JVM does not transform a class that the agent itself loads, so a second pass follows.
    for (int pass = 0; pass < 2; pass++) {
      jvm.retransformClasses(Stream.of(jvm.getAllLoadedClasses())
          .filter(loaded -> isUtility(loaded.getName()) && jvm.isModifiableClass(loaded))
          .toArray(Class<?>[]::new));
    }
  }

  @Override
  public byte[] transform(
      ClassLoader loader, String name, Class<?> loaded, ProtectionDomain domain, byte[] code) {
    String className = name.replace('/', '.');
    if (!isQuorate(className) && !isUtility(className)) {
      return null;
    }
    return FILES.transformClass(
        FILES.parse(code), ClassTransform.transformingMethods(AllocationAgent::addCalls));
  }

  /** Each call follows its instruction, because stack map frames refer to the offset of a NEW. */
  private static void addCalls(MethodBuilder method, MethodElement part) {
    if (!(part instanceof CodeModel body)) {
      method.with(part);
      return;
    }
    method.withCode(code -> {
      for (CodeElement element : body) {
        code.with(element);
        if (element instanceof Instruction instruction && allocates(instruction.opcode())) {
          code.invokestatic(ClassDesc.ofInternalName(HOOK), "onAllocation", ConstantDescs.MTD_void);
        }
      }
      body.findAttribute(Attributes.stackMapTable())
          .ifPresent(frames -> code.with(StackMapTableAttribute.of(frames.entries())));
    });
  }

  /** Even a lambda without values, or the equals of a record, needs memory at its first use. */
  private static boolean allocates(Opcode opcode) {
    return switch (opcode) {
      case NEW, NEWARRAY, ANEWARRAY, INVOKEDYNAMIC -> true;
      default -> false;
    };
  }
}
