// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.discovery;

import io.quorate.compatibility.office.OfficeServer;
import java.io.IOException;

/** An {@link OfficeServer} with a {@link Discovery}. */
public final class DiscoveryServer {
  private DiscoveryServer() {}

  /** Takes the arguments of an {@link OfficeServer}. */
  public static void main(String[] args) throws IOException {
    OfficeServer.serve(args, Discovery::new);
  }
}
