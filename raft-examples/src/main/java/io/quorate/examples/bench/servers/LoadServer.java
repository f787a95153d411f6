// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench.servers;

import io.quorate.examples.bench.engine.Call;

/** A {@link LocalServer} of this process or of another one. */
public interface LoadServer extends BenchServer {
  /** Runs code in the process of the server. */
  <T> T call(Call<LocalServer, T> call);
}
