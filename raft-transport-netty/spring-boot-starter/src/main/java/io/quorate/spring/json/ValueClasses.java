// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring.json;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;

/**
 * The classes that programs use as values, and so share without changing them: records, Kotlin's
 * data classes, and classes whose stored fields only a constructor can assign.
 */
final class ValueClasses {
  private static final ClassValue<Boolean> VALUES = new ClassValue<>() {
    @Override
    protected Boolean computeValue(Class<?> type) {
      return type.isRecord() || isDataClass(type) || hasFixedFields(type);
    }
  };

  private ValueClasses() {}

  static boolean isValue(Class<?> type) {
    return VALUES.get(type);
  }

  /** Recognizes a data class by the methods that Kotlin's compiler gives it. */
  static boolean isDataClass(Class<?> type) {
    return Stream.of(type.getDeclaredAnnotations())
            .anyMatch(each -> each.annotationType().getName().equals("kotlin.Metadata"))
        && hasMethod(type, "component1")
        && hasMethod(type, "copy");
  }

  /** Kotlin appends a suffix to the name of a method that is internal or has a value class. */
  private static boolean hasMethod(Class<?> type, String name) {
    return Stream.of(type.getDeclaredMethods())
        .anyMatch(method -> method.getName().matches(name + "([-$].*)?"));
  }

  private static boolean hasFixedFields(Class<?> type) {
    Set<Class<?>> owners = new HashSet<>();
    for (Field field : Layout.storedFields(type)) {
      if (Modifier.isFinal(field.getModifiers())) {
        continue;
      } else if (!Modifier.isPrivate(field.getModifiers())) {
        return false;
      }
      owners.add(field.getDeclaringClass());
    }
    // Each class of the same source nest can assign a private field.
    return owners.stream()
        .noneMatch(owner ->
            Stream.of(owner.getNestMembers()).anyMatch(member -> mayAssign(member, owner)));
  }

  private static boolean mayAssign(Class<?> code, Class<?> owner) {
    try (InputStream in = code.getResourceAsStream("/" + Type.getInternalName(code) + ".class")) {
      if (in == null) {
        return true;
      }
      Assignments assignments = new Assignments(code, owner);
      new ClassReader(in).accept(assignments, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
      return Layout.storedFields(owner).stream()
          .anyMatch(field -> assignments.names.contains(field.getName()));
    } catch (IOException | RuntimeException unreadable) {
      return true;
    }
  }

  /** Collects the fields of a class that are assigned outside its own constructors. */
  private static final class Assignments extends ClassVisitor {
    private final Set<String> names = new HashSet<>();
    private final boolean isOwnCode;
    private final String owner;

    Assignments(Class<?> code, Class<?> owner) {
      super(SpringAsmInfo.ASM_VERSION);
      this.isOwnCode = code == owner;
      this.owner = Type.getInternalName(owner);
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
        int access, String method, String descriptor, String signature, String[] exceptions) {
      if (isOwnCode && method.equals("<init>")) {
        return null;
      }
      return new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
        @Override
        public void visitFieldInsn(int opcode, String target, String field, String type) {
          if (opcode == Opcodes.PUTFIELD && target.equals(owner)) {
            names.add(field);
          }
        }
      };
    }
  }
}
