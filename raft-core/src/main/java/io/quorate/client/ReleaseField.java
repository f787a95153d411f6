// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.model.Bytes;
import io.quorate.text.Release;
import io.quorate.wire.ClientFieldNumbers;
import java.util.Optional;

/** The optional field beside an {@link OverviewPage} that names the release of its server. */
public final class ReleaseField {
  private static final int FIELD = ClientFieldNumbers.RELEASE;

  private ReleaseField() {}

  public static ClientResponse addTo(ClientResponse page) {
    return page.withField(FIELD, Bytes.utf8(Release.NAME));
  }

  /** Returns the name, if the page has one. */
  public static Optional<String> of(ClientResponse page) {
    return Optional.ofNullable(page.fields().get(FIELD)).map(Bytes::toUtf8);
  }
}
