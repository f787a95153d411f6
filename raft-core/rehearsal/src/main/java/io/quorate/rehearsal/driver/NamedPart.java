// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

import io.quorate.Codec;
import io.quorate.StateMachine;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A state machine or a codec that is named as {@code Class} or {@code Class#member}. The class and
 * its member need not be public.
 */
final class NamedPart implements MachineFactory {
  private final String name;
  private final Class<?> type;
  private final String member;

  NamedPart(String name) {
    this.name = name;
    int hash = name.indexOf('#');
    this.type = load(hash < 0 ? name : name.substring(0, hash));
    this.member = hash < 0 ? "" : name.substring(hash + 1);
  }

  private static Class<?> load(String className) {
    if (className.equals("Codec")) {
      return Codec.class;
    }
    // A nested class may be written with dots.
    StringBuilder binary = new StringBuilder(className);
    while (true) {
      try {
        return Class.forName(binary.toString());
      } catch (ClassNotFoundException e) {
        int dot = binary.lastIndexOf(".");
        if (dot < 0) {
          throw new IllegalArgumentException(
              "its class path has no class " + className + advice(className), e);
        }
        binary.setCharAt(dot, '$');
      }
    }
  }

  private static String advice(String className) {
    // A class, followed by what looks like a method or a constant.
    return className.matches("(.*\\.)?[A-Z]\\w*\\.([a-z]\\w*|[A-Z_0-9]+)")
        ? ". Name a field or a method as " + className.replaceFirst("\\.(\\w+)$", "#$1")
        : "";
  }

  @SuppressWarnings("unchecked") // A codec for another type fails with the first command.
  Codec<Object> codec() throws ReflectiveOperationException {
    Field field = field();
    return as(Codec.class, field != null ? field.get(null) : call(Path.of(".")));
  }

  @Override
  @SuppressWarnings("unchecked")
  public StateMachine<Object, Object> stateMachine(Path directory)
      throws ReflectiveOperationException {
    Field field = field();
    if (field == null) {
      return as(StateMachine.class, call(directory));
    }
    if (field.get(null) instanceof Supplier<?> supplier) {
      return as(StateMachine.class, supplier.get());
    }
    throw new IllegalArgumentException("a rehearsal needs several state machines, but " + name
        + " is no Supplier: name the class, or a static method that creates one");
  }

  private <T> T as(Class<T> expected, @Nullable Object value) {
    if (value == null || !expected.isInstance(value)) {
      throw new IllegalArgumentException(name + " is no " + expected.getName());
    }
    return expected.cast(value);
  }

  private @Nullable Field field() {
    for (Field field : type.getDeclaredFields()) {
      if (field.getName().equals(member) && Modifier.isStatic(field.getModifiers())) {
        field.setAccessible(true);
        return field;
      }
    }
    return null;
  }

  /** Prefers the form with a directory, because the other one may open the real database. */
  private @Nullable Object call(Path directory) throws ReflectiveOperationException {
    Executable[] all =
        member.isEmpty() ? type.getDeclaredConstructors() : type.getDeclaredMethods();
    for (List<?> parameters : List.of(List.of(Path.class), List.of())) {
      Object[] arguments = parameters.isEmpty() ? new Object[0] : new Object[] {directory};
      for (Executable each : all) {
        if (!List.of(each.getParameterTypes()).equals(parameters)) {
          continue;
        }
        if (each instanceof Constructor<?> constructor) {
          constructor.setAccessible(true);
          return constructor.newInstance(arguments);
        }
        if (each instanceof Method method
            && method.getName().equals(member)
            && Modifier.isStatic(method.getModifiers())) {
          method.setAccessible(true);
          return method.invoke(null, arguments);
        }
      }
    }
    throw new IllegalArgumentException(type.getName() + " has no "
        + (member.isEmpty()
            ? "constructor"
            : "static field " + member + ", and no such static method")
        + " without parameters or with one Path. You can add a class with a static method to the"
        + " class path, and name it as Class#method");
  }
}
