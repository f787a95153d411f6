// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.quorate.json.format.bytecode.ClassFile;
import io.quorate.json.format.mapper.SealedTypes;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The classes that programs use as values, and so share without changing them: records, Kotlin's
 * data classes, and classes whose stored fields only a constructor can assign.
 */
public final class ValueClasses {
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

  /** Returns whether nothing can change in any value of a type, at any depth. */
  public static boolean isImmutable(JavaType type) {
    return isImmutable(type, new HashSet<>());
  }

  private static boolean isImmutable(JavaType type, Set<Class<?>> enclosing) {
    Class<?> raw = type.getRawClass();
    if (raw.isPrimitive() || raw.isEnum() || JdkValues.isImmutable(raw)) {
      return true;
    } else if (raw == Optional.class) {
      return isImmutable(type.containedTypeOrUnknown(0), enclosing);
    } else if (!enclosing.add(raw)) {
      return !type.hasGenericTypes(); // Other type arguments could be mutable.
    }
    TypeFactory types = TypeFactory.defaultInstance();
    boolean isImmutable = raw.isRecord()
        ? Stream.of(raw.getRecordComponents())
            .allMatch(part -> isImmutable(
                types.resolveMemberType(part.getGenericType(), type.getBindings()), enclosing))
        : raw.isInterface()
            && SealedTypes.isSealed(raw)
            && Stream.of(raw.getPermittedSubclasses())
                .allMatch(each -> isImmutable(types.constructType(each), enclosing));
    if (type.hasGenericTypes()) {
      enclosing.remove(raw);
    }
    return isImmutable;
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

  /** Returns whether a class may assign a stored field outside the constructors of its owner. */
  private static boolean mayAssign(Class<?> code, Class<?> owner) {
    List<String> fields =
        Layout.storedFields(owner).stream().map(Field::getName).toList();
    try {
      return ClassFile.usesOf(code).stream()
          .filter(use -> code != owner || !use.method().startsWith("<init>("))
          .anyMatch(use -> use.assignsInstanceField()
              && use.owner().equals(ClassFile.nameOf(owner))
              && fields.contains(use.name()));
    } catch (IOException | RuntimeException unreadable) {
      return true;
    }
  }
}
