// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.reception;

import io.quorate.compatibility.office.OfficeServer;
import java.io.IOException;

/** An {@link OfficeServer} with a {@link Reception}. */
public final class ReceptionServer {
  private ReceptionServer() {}

  /** Takes the arguments of an {@link OfficeServer}. */
  public static void main(String[] args) throws IOException {
    OfficeServer.serve(args, Reception::new);
  }
}
