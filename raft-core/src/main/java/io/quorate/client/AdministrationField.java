// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.model.Bytes;
import io.quorate.wire.ClientFieldNumbers;

/**
 * The empty field beside an {@link OverviewPage} that tells a client without a certificate that it
 * may not administer all groups of the server.
 */
public final class AdministrationField {
  private static final int FIELD = ClientFieldNumbers.CLOSED_ADMINISTRATION;

  private AdministrationField() {}

  public static ClientResponse addTo(ClientResponse page) {
    return page.withField(FIELD, Bytes.EMPTY);
  }

  public static boolean isIn(ClientResponse page) {
    return page.fields().get(FIELD) != null;
  }
}
