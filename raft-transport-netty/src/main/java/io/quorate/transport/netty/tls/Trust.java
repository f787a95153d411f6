// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import io.quorate.transport.netty.settings.TlsFiles;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * The authorities that one end trusts.
 *
 * @param main trusts the authorities of servers and operators
 * @param any also trusts the authorities of clients
 * @param onlyForClients authorities that must not make a server or an operator
 */
record Trust(X509TrustManager main, X509TrustManager any, List<X509Certificate> onlyForClients) {
  /** Name of the key exchange for a trust manager. With TLS 1.3 it does not matter. */
  static final String ANY_KEY_EXCHANGE = "UNKNOWN";

  private static final int MAX_DESCRIBED = 10;

  /**
   * Combines the authorities of both files. Every certificate in the clients' file is only for
   * clients. None counts as shared, because a wrong guess would let clients become servers.
   */
  static Trust of(
      TlsFiles files, List<X509Certificate> authorities, List<X509Certificate> onlyForClients)
      throws GeneralSecurityException, IOException {
    for (X509Certificate authority : onlyForClients) {
      if (Chains.hasKeyOf(authorities, authority)) {
        throw new IOException("the clients' authority " + Chains.subject(authority) + " of "
            + files.clientAuthorities() + " is also in " + files.authorities()
            + ", where it could make servers and operators: remove it from one of the files."
            + " The clients' authority needs no chain");
      }
    }
    return new Trust(
        manager(authorities),
        manager(Stream.concat(authorities.stream(), onlyForClients.stream()).toList()),
        onlyForClients);
  }

  static X509TrustManager manager(List<X509Certificate> authorities)
      throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    for (int i = 0; i < authorities.size(); i++) {
      store.setCertificateEntry(String.valueOf(i), authorities.get(i));
    }
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return (X509TrustManager) factory.getTrustManagers()[0];
  }

  /**
   * Returns whether a chain that TLS has accepted may belong to a server or an operator. It must be
   * valid without the clients' authorities, which may be intermediates below the servers' root.
   *
   * @param hasConnected whether the owner of the chain has opened the connection
   */
  boolean givesAllRoles(List<X509Certificate> chain, boolean hasConnected) {
    if (onlyForClients.isEmpty()) {
      return true;
    }
    // Without the first certificate, another one would be checked in its place.
    if (Chains.hasKeyOf(onlyForClients, chain.get(0))) {
      return false;
    }
    X509Certificate[] rest = chain.stream()
        .filter(certificate -> !Chains.hasKeyOf(onlyForClients, certificate))
        .toArray(X509Certificate[]::new);
    try {
      if (hasConnected) {
        main.checkClientTrusted(rest, ANY_KEY_EXCHANGE);
      } else {
        main.checkServerTrusted(rest, ANY_KEY_EXCHANGE);
      }
      return true;
    } catch (CertificateException _) {
      return false;
    }
  }

  /** Returns the subjects and ends of the first authorities, for the log. */
  String describe() {
    X509Certificate[] all = any.getAcceptedIssuers();
    return Stream.of(all)
            .map(one -> Chains.subject(one) + " until " + Chains.end(one))
            .sorted()
            .limit(MAX_DESCRIBED)
            .toList()
        + (all.length > MAX_DESCRIBED ? " and " + (all.length - MAX_DESCRIBED) + " more" : "");
  }
}
