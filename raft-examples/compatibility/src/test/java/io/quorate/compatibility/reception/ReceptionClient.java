// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.reception;

import io.quorate.compatibility.office.OfficeClient;
import java.io.IOException;

/** An {@link OfficeClient} with a {@link Reception}. */
public final class ReceptionClient {
  private ReceptionClient() {}

  /** Takes the arguments of an {@link OfficeClient}. */
  public static void main(String[] args) throws IOException {
    OfficeClient.serve(args, Reception::new);
  }
}
