// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench;

import io.quorate.examples.bench.engine.Call;

/** A {@link LocalServer} of this process or of another one. */
interface LoadServer extends BenchServer {
  /** Runs code in the process of the server. */
  <T> T call(Call<LocalServer, T> call);
}
