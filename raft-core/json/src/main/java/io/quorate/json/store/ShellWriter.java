// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

import static java.util.stream.Collectors.joining;

import java.io.ByteArrayOutputStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The class file of a shell, by chapter 4 of the JVM specification. Its methods have no branches,
 * so they need no stack maps.
 */
final class ShellWriter {
  private static final int JAVA_17 = 61;

  // The tags of constants.
  private static final int UTF8 = 1;
  private static final int CLASS = 7;
  private static final int FIELD = 9;
  private static final int METHOD = 10;
  private static final int INTERFACE_METHOD = 11;
  private static final int NAME_AND_TYPE = 12;

  // The instructions. Those for long, float, double and references follow the one for int.
  private static final int ILOAD = 21;
  private static final int ALOAD_0 = 42;
  private static final int IRETURN = 172;
  private static final int RETURN = 177;
  private static final int GETFIELD = 180;
  private static final int PUTFIELD = 181;
  private static final int INVOKEVIRTUAL = 182;
  private static final int INVOKESPECIAL = 183;
  private static final int INVOKESTATIC = 184;
  private static final int INVOKEINTERFACE = 185;
  private static final int CHECKCAST = 192;

  private static final MethodType TO_OBJECT = MethodType.methodType(Object.class);

  private final Map<List<Object>, Integer> constants = new HashMap<>();
  private final Output pool = new Output();
  private final Output methods = new Output();
  private int methodCount;

  private final int self;
  private final Class<?> base;
  private final int source;

  ShellWriter(String name, Class<?> base) {
    this.base = base;
    self = constant(CLASS, text(name.replace('.', '/')));
    source = constant(
        FIELD,
        self,
        constant(NAME_AND_TYPE, text("source"), text(Tracked.Source.class.descriptorString())));

    Output create = call(
        new Output().u1(ALOAD_0), INVOKESPECIAL, base, "<init>", MethodType.methodType(void.class));
    create.u1(ALOAD_0).u1(ALOAD_0 + 1).u1(PUTFIELD).u2(source);
    method("<init>", MethodType.methodType(void.class, Tracked.Source.class), create);
    method("quorateSource", MethodType.methodType(Tracked.Source.class), loadSource());
    method(
        "writeReplace",
        TO_OBJECT,
        call(
            new Output().u1(ALOAD_0),
            INVOKESTATIC,
            SerialForm.class,
            "of",
            TO_OBJECT.appendParameterTypes(Object.class)));
  }

  /**
   * Overrides a method with a call of another one.
   *
   * @param receiver the class of the object that has the other method
   * @param getter the method of {@link Shells} that returns this object, or null for the view
   */
  void passOn(Method method, Class<?> receiver, Method target, @Nullable String getter) {
    Output code = getter == null
        ? call(loadSource(), INVOKEINTERFACE, Tracked.Source.class, "view", TO_OBJECT)
        : call(
            loadSource(),
            INVOKESTATIC,
            Shells.class,
            getter,
            TO_OBJECT.appendParameterTypes(Tracked.Source.class));
    code.u1(CHECKCAST).u2(classOf(receiver));
    int slot = 1;
    for (Class<?> parameter : method.getParameterTypes()) {
      code.u1(ILOAD + offsetOf(parameter)).u1(slot);
      slot += slotsOf(parameter);
    }
    call(
        code,
        receiver.isInterface() ? INVOKEINTERFACE : INVOKEVIRTUAL,
        receiver,
        target.getName(),
        typeOf(target));
    if (!method.getReturnType().isAssignableFrom(target.getReturnType())) {
      code.u1(CHECKCAST).u2(classOf(method.getReturnType()));
    }
    method(method.getName(), typeOf(method), code);
  }

  private static MethodType typeOf(Method method) {
    return MethodType.methodType(method.getReturnType(), method.getParameterTypes());
  }

  private static int offsetOf(Class<?> type) {
    return type.isPrimitive()
        ? 1 + List.of(long.class, float.class, double.class).indexOf(type)
        : 4;
  }

  private static int slotsOf(Class<?> type) {
    return type == long.class || type == double.class ? 2 : 1;
  }

  /** Returns the number of slots of the receiver and the arguments. */
  private static int slotsOf(MethodType type) {
    return 1 + type.parameterList().stream().mapToInt(ShellWriter::slotsOf).sum();
  }

  private Output loadSource() {
    return new Output().u1(ALOAD_0).u1(GETFIELD).u2(source);
  }

  private Output call(Output code, int instruction, Class<?> owner, String name, MethodType type) {
    int signature = constant(NAME_AND_TYPE, text(name), text(type.toMethodDescriptorString()));
    code.u1(instruction)
        .u2(constant(owner.isInterface() ? INTERFACE_METHOD : METHOD, classOf(owner), signature));
    return instruction == INVOKEINTERFACE ? code.u1(slotsOf(type)).u1(0) : code;
  }

  private void method(String name, MethodType type, Output code) {
    code.u1(type.returnType() == void.class ? RETURN : IRETURN + offsetOf(type.returnType()));
    Output body =
        new Output().u2(slotsOf(type) + 1).u2(slotsOf(type)).sized(code).u2(0).u2(0);
    methods.u2(Modifier.PUBLIC).u2(text(name)).u2(text(type.toMethodDescriptorString()));
    methods.u2(1).u2(text("Code")).sized(body);
    methodCount++;
  }

  byte[] toBytes() {
    // Jackson takes the types of the elements from the type parameters.
    List<String> parameters = Map.class.isAssignableFrom(base) ? List.of("K", "V") : List.of("E");
    String generics =
        "<" + parameters.stream().map(each -> each + ":Ljava/lang/Object;").collect(joining())
            + ">L" + base.getName().replace('.', '/') + "<"
            + parameters.stream().map(each -> "T" + each + ";").collect(joining()) + ">;"
            + Tracked.class.descriptorString();

    Output body = new Output().u2(Modifier.PUBLIC | Modifier.FINAL).u2(self).u2(classOf(base));
    body.u2(1).u2(classOf(Tracked.class));
    body.u2(1).u2(Modifier.PRIVATE | Modifier.FINAL | Modifier.TRANSIENT).u2(text("source"));
    body.u2(text(Tracked.Source.class.descriptorString())).u2(0);
    body.u2(methodCount).all(methods);
    body.u2(1).u2(text("Signature")).sized(new Output().u2(text(generics)));
    Output file = new Output().u2(0xcafe).u2(0xbabe).u2(0).u2(JAVA_17).u2(constants.size() + 1);
    return file.all(pool).all(body).toByteArray();
  }

  private int classOf(Class<?> type) {
    return constant(CLASS, text(type.getName().replace('.', '/')));
  }

  private int text(String ascii) {
    return constants.computeIfAbsent(List.of(ascii), any -> {
      pool.u1(UTF8).u2(ascii.length()).writeBytes(ascii.getBytes(StandardCharsets.US_ASCII));
      return constants.size() + 1;
    });
  }

  private int constant(int tag, Integer... parts) {
    return constants.computeIfAbsent(List.of(tag, List.of(parts)), any -> {
      pool.u1(tag);
      List.of(parts).forEach(pool::u2);
      return constants.size() + 1;
    });
  }

  private static final class Output extends ByteArrayOutputStream {
    Output u1(int value) {
      write(value);
      return this;
    }

    Output u2(int value) {
      return u1(value >>> 8).u1(value);
    }

    Output all(Output content) {
      writeBytes(content.toByteArray());
      return this;
    }

    Output sized(Output content) {
      return u2(content.size() >>> 16).u2(content.size()).all(content);
    }
  }
}
