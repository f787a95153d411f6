// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.discovery;

import io.quorate.compatibility.office.OfficeClient;
import java.io.IOException;

/** An {@link OfficeClient} with a {@link Discovery}. */
public final class DiscoveryClient {
  private DiscoveryClient() {}

  /** Takes the arguments of an {@link OfficeClient}. */
  public static void main(String[] args) throws IOException {
    OfficeClient.serve(args, Discovery::new);
  }
}
