// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format.bytecode;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.lang.reflect.Member;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells whether a class with a {@code writeObject} may save its transient fields. It reads the
 * bytecode, because a call could change the object, and would show only what one value needs.
 */
public final class JavaSerialization {
  /** The members through which a class can save more than its {@code writeObject} shows. */
  private static final Set<String> OTHER_HOOKS =
      Set.of("writeReplace", "writeExternal", "serialPersistentFields");

  private JavaSerialization() {}

  /** Judges a class together with its superclasses. */
  public static boolean maySaveTransientFields(List<Class<?>> classes) {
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
    try {
      return ClassFile.usesOf(type).stream()
          .filter(use -> use.method().equals("writeObject(Ljava/io/ObjectOutputStream;)V"))
          .map(use -> use.owner() + "." + use.name())
          .toList()
          .equals(List.of("java/io/ObjectOutputStream.defaultWriteObject"));
    } catch (IOException unreadable) {
      return false;
    }
  }
}
