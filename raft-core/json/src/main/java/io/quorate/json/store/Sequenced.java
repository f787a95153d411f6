// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The views that {@code LinkedHashMap} and {@code LinkedHashSet} have from JDK 21 on. This module
 * is compiled for JDK 17, so proxies implement their interfaces, mostly by the default methods.
 */
record Sequenced(Object view) implements InvocationHandler {
  private static final ClassValue<Optional<Class<?>>> INTERFACES = new ClassValue<>() {
    @Override
    protected Optional<Class<?>> computeValue(Class<?> view) {
      try {
        return Optional.of(Class.forName(
            view == MapView.class ? "java.util.SequencedMap" : "java.util.SequencedSet"));
      } catch (ClassNotFoundException beforeJdk21) {
        return Optional.empty();
      }
    }
  };

  /** Returns the interface for {@link MapView} or {@link KeyView}, if this JDK has one. */
  static Optional<Class<?>> interfaceOf(Class<?> view) {
    return view == MapView.class || view == KeyView.class ? INTERFACES.get(view) : Optional.empty();
  }

  static Object of(Object view) {
    Class<?> type = interfaceOf(view.getClass()).orElseThrow();
    return Proxy.newProxyInstance(
        Sequenced.class.getClassLoader(), new Class<?>[] {type}, new Sequenced(view));
  }

  static boolean isProxy(Object value) {
    return Proxy.isProxyClass(value.getClass())
        && Proxy.getInvocationHandler(value) instanceof Sequenced;
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    if (method.getName().equals("reversed")) {
      return of(
          view instanceof MapView<?, ?> map ? map.inReverse() : ((KeyView<?>) view).inReverse());
    }
    try {
      return view.getClass()
          .getMethod(method.getName(), method.getParameterTypes())
          .invoke(view, arguments);
    } catch (NoSuchMethodException e) {
      return InvocationHandler.invokeDefault(proxy, method, arguments);
    } catch (InvocationTargetException e) {
      throw requireNonNull(e.getCause());
    }
  }
}
