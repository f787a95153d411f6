// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import io.quorate.benchmark.database.Database;
import java.util.concurrent.CompletableFuture;

/** A server whose state is a {@link Database}. */
public interface DatabaseServer {
  Database database();

  /** Writes until a new server needs a snapshot, and no earlier snapshot would serve it. */
  void compactLog();

  /** Begins the catch-up of the only server in these settings. */
  CompletableFuture<?> addLearner(HostSettings learner);

  CompletableFuture<?> removeLearner(HostSettings learner);
}
