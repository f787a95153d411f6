// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.Indexed;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A node whose state the test tools can read even if it is marked as diverged. */
public interface Inspectable {
  <T> CompletableFuture<Indexed<T>> inspect(Supplier<T> query);
}
