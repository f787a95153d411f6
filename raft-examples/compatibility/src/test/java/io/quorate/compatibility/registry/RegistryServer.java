// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.registry;

import io.quorate.compatibility.office.OfficeServer;
import java.io.IOException;

/** An {@link OfficeServer} with a {@link Registry}. */
public final class RegistryServer {
  private RegistryServer() {}

  /** Takes the arguments of an {@link OfficeServer}. */
  public static void main(String[] args) throws IOException {
    OfficeServer.serve(args, Registry::new);
  }
}
