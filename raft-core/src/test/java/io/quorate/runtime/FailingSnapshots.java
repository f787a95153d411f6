// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.spi.SnapshotStore;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;

/** Snapshot stores with a planned failure. */
public final class FailingSnapshots {
  private FailingSnapshots() {}

  /** Returns the store, but one of its methods throws instead of doing anything. */
  public static SnapshotStore in(String failing, SnapshotStore target) {
    Class<SnapshotStore> type = SnapshotStore.class;
    return type.cast(Proxy.newProxyInstance(
        type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
          if (method.getName().equals(failing)) {
            throw new IOException("planned");
          }
          try {
            return method.invoke(target, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        }));
  }
}
