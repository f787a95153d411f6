// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.registry;

import io.quorate.compatibility.office.OfficeClient;
import java.io.IOException;

/** An {@link OfficeClient} with a {@link Registry}. */
public final class RegistryClient {
  private RegistryClient() {}

  /** Takes the arguments of an {@link OfficeClient}. */
  public static void main(String[] args) throws IOException {
    OfficeClient.serve(args, Registry::new);
  }
}
