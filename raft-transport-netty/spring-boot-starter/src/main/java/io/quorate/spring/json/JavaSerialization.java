// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring.json;

import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectOutputStream;
import java.lang.reflect.Member;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;

/**
 * Tells whether a class with a {@code writeObject} may save its transient fields. It reads the
 * bytecode, because a call could change the object, and would show only what one value needs.
 */
final class JavaSerialization {
  /** The members through which a class can save more than its {@code writeObject} shows. */
  private static final Set<String> OTHER_HOOKS =
      Set.of("writeReplace", "writeExternal", "serialPersistentFields");

  private JavaSerialization() {}

  /** Judges a class together with its superclasses. */
  static boolean maySaveTransientFields(List<Class<?>> classes) {
    List<Class<?>> writers =
        classes.stream().filter(JavaSerialization::hasWriteObject).toList();
    return !writers.isEmpty()
        && (classes.stream().anyMatch(JavaSerialization::hasOtherHook)
            || !writers.stream().allMatch(JavaSerialization::onlyCallsTheDefault));
  }

  private static boolean hasWriteObject(Class<?> type) {
    Class<?>[] parameters = {ObjectOutputStream.class};
    return Stream.of(type.getDeclaredMethods())
        .anyMatch(method -> method.getName().equals("writeObject")
            && Arrays.equals(method.getParameterTypes(), parameters));
  }

  private static boolean hasOtherHook(Class<?> type) {
    return Stream.<Member[]>of(type.getDeclaredMethods(), type.getDeclaredFields())
        .flatMap(Stream::of)
        .anyMatch(member -> OTHER_HOOKS.contains(member.getName()));
  }

  /** Returns false if the class file cannot be read. */
  private static boolean onlyCallsTheDefault(Class<?> type) {
    try (InputStream file =
        type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      if (file == null) {
        return false;
      }
      WriteObjectVisitor visitor = new WriteObjectVisitor();
      new ClassReader(file).accept(visitor, ClassReader.SKIP_DEBUG);
      return visitor.used.equals(List.of("java/io/ObjectOutputStream.defaultWriteObject"));
    } catch (IOException | IllegalArgumentException unreadable) {
      return false;
    }
  }

  /** Collects the fields and the methods that {@code writeObject} uses. */
  private static final class WriteObjectVisitor extends ClassVisitor {
    final List<String> used = new ArrayList<>();

    WriteObjectVisitor() {
      super(SpringAsmInfo.ASM_VERSION);
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
        int access, String method, String descriptor, String signature, String[] exceptions) {
      if (!method.equals("writeObject") || !descriptor.equals("(Ljava/io/ObjectOutputStream;)V")) {
        return null;
      }
      return new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String type) {
          used.add(owner + "." + name);
        }

        @Override
        public void visitMethodInsn(
            int opcode, String owner, String name, String type, boolean isInterface) {
          used.add(owner + "." + name);
        }
      };
    }
  }
}
