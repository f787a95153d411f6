// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format.mapper;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.ValueInstantiators;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.util.ClassUtil;
import io.quorate.json.store.Kind;
import io.quorate.json.store.Store;
import io.quorate.runtime.hook.Rules;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.stream.Stream;

/**
 * Lets Jackson fill tracked collections if the reader has the attribute {@code Rules.class}. So a
 * constructor keeps what it is given, and the heap never holds a collection twice.
 */
public final class TrackedInstances implements ValueInstantiators {
  private TrackedInstances() {}

  static SimpleModule module() {
    return new SimpleModule("tracked") {
      private static final long serialVersionUID = 1;

      @Override
      public void setupModule(SetupContext context) {
        context.addValueInstantiators(new TrackedInstances());
      }
    };
  }

  /** Returns the class that a stored collection has in a tracked state. */
  public static Class<?> classFor(Class<?> type) {
    return type == HashMap.class
        ? LinkedHashMap.class
        : type == HashSet.class ? LinkedHashSet.class : type;
  }

  @Override
  public ValueInstantiator findValueInstantiator(
      DeserializationConfig config, BeanDescription bean, ValueInstantiator plain) {
    Class<?> type = bean.getBeanClass();
    return Stream.of(Kind.values()).anyMatch(kind -> kind.type() == type)
        ? new Tracking(plain, type)
        : plain;
  }

  private static final class Tracking extends ValueInstantiator.Delegating {
    private static final long serialVersionUID = 1;

    private final Class<?> type;

    Tracking(ValueInstantiator plain, Class<?> type) {
      super(plain);
      this.type = type;
    }

    @Override
    public ValueInstantiator createContextual(
        DeserializationContext context, BeanDescription bean) {
      return this;
    }

    @Override
    public Object createUsingDefault(DeserializationContext context) throws IOException {
      if (context.getAttribute(Rules.class) == null) {
        return super.createUsingDefault(context);
      }
      Class<?> stored = classFor(type);
      Kind kind = Kind.of(stored);
      if (kind != null) {
        return Store.empty(kind).newShell();
      }
      return stored == type
          ? super.createUsingDefault(context)
          : ClassUtil.createInstance(stored, false);
    }
  }
}
