// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Opens key stores. The JDK's type PKCS#12 also reads JKS. */
final class KeyStores {
  /** The passwords to try if none is given. */
  static final List<String> NO_PASSWORD = List.of("");

  private KeyStores() {}

  /**
   * Returns the store, or null if no password fits. If none is given, a store whose certificates
   * are not encrypted is read without a check of its integrity, as in the JDK.
   *
   * @throws IOException if these bytes are no key store
   */
  static @Nullable KeyStore open(byte[] bytes, List<String> passwords)
      throws GeneralSecurityException, IOException {
    for (String password : passwords) {
      try {
        return load(bytes, password.toCharArray());
      } catch (IOException e) {
        if (!(e.getCause() instanceof GeneralSecurityException)) {
          throw e;
        }
      }
    }
    if (passwords.equals(NO_PASSWORD)) {
      KeyStore store = load(bytes, null);
      for (String alias : Collections.list(store.aliases())) {
        if (store.getCertificate(alias) != null) {
          return store;
        }
      }
    }
    return null;
  }

  private static KeyStore load(byte[] bytes, char @Nullable [] password)
      throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(new ByteArrayInputStream(bytes), password);
    return store;
  }
}
