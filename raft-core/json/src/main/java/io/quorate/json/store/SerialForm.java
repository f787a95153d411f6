// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** What Java's serialization writes for a shell: a plain collection with the same content. */
public final class SerialForm implements Serializable {
  private static final long serialVersionUID = 1;

  private transient Object collection;

  private SerialForm(Object shell) {
    collection = shell;
  }

  static Object of(Object shell) {
    return new SerialForm(shell);
  }

  /** Returns the shell that this form stands for. */
  public Object shell() {
    return collection;
  }

  private void writeObject(ObjectOutputStream out) throws IOException {
    Object view = ((Tracked) collection).quorateSource().view();
    try {
      Object plain = view.getClass().getMethod("clone").invoke(view);
      out.writeObject(
          collection instanceof ConcurrentHashMap
              ? new ConcurrentHashMap<>((Map<?, ?>) plain)
              : plain);
    } catch (ReflectiveOperationException e) {
      throw new IOException(e);
    }
  }

  private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
    collection = in.readObject();
  }

  private Object readResolve() {
    return collection;
  }
}
