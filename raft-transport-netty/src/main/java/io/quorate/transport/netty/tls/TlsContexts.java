// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.settings.TlsFiles;
import io.quorate.transport.netty.threads.EventLoops;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The certificates of a {@link TlsFiles}, for connections that this end accepts or opens.
 *
 * @param own certificate of this end
 */
record TlsContexts(SslContext accepting, SslContext connecting, X509Certificate own) {
  /** Name of the key exchange for the trust manager. With TLS 1.3 it does not matter. */
  private static final String ANY_KEY_EXCHANGE = "UNKNOWN";

  /**
   * Reads the files, and checks that the other ends will accept the certificate.
   *
   * @param self this server, or null for a client
   * @throws IOException if the files cannot be used; the message names the file and the reason
   */
  static TlsContexts load(TlsFiles files, @Nullable NodeId self) throws IOException {
    X509Certificate[] chain = Pem.certificates(files.certificate());
    PrivateKey key = Pem.key(files.key(), chain[0]);
    SslProvider provider = provider(files);
    try {
      X509TrustManager trust = trustManager(Pem.certificates(files.authorities()));
      checkOwner(files, chain[0], self);
      checkChain(files, chain, trust, self != null);
      return new TlsContexts(
          build(
              SslContextBuilder.forServer(key, chain).clientAuth(ClientAuth.REQUIRE),
              trust,
              provider),
          build(forClient().keyManager(key, chain), trust, provider),
          chain[0]);
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot use " + files.certificate() + ": " + e.getMessage(), e);
    }
  }

  /**
   * Returns a builder that does not check host names. The handshake compares node ids instead,
   * because servers can move. Only Netty 4.2 checks host names by default.
   */
  private static SslContextBuilder forClient() {
    SslContextBuilder builder = SslContextBuilder.forClient();
    return EventLoops.IS_NETTY_4_2 ? builder.endpointIdentificationAlgorithm(null) : builder;
  }

  private static SslProvider provider(TlsFiles files) throws IOException {
    if (!files.usesOpenSsl()) {
      return SslProvider.JDK;
    }
    if (!OpenSsl.isAvailable()) {
      throw new IOException(
          "OpenSSL is not available: add io.netty:netty-tcnative-boringssl-static for this platform"
              + " to the class path",
          OpenSsl.unavailabilityCause());
    }
    return SslProvider.OPENSSL;
  }

  private static SslContext build(
      SslContextBuilder builder, X509TrustManager trust, SslProvider provider) throws IOException {
    return builder
        .sslProvider(provider)
        .protocols("TLSv1.3")
        .trustManager(trust)
        // Resuming an old session would skip the check whether the certificate has expired.
        .sessionTimeout(1)
        .build();
  }

  private static X509TrustManager trustManager(X509Certificate[] authorities)
      throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    for (int i = 0; i < authorities.length; i++) {
      store.setCertificateEntry(String.valueOf(i), authorities[i]);
    }
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return (X509TrustManager) factory.getTrustManagers()[0];
  }

  private static void checkOwner(TlsFiles files, X509Certificate own, @Nullable NodeId self)
      throws IOException, CertificateException {
    Instant end = own.getNotAfter().toInstant();
    if (end.isBefore(Instant.now())) {
      throw new IOException("the certificate in " + files.certificate() + " expired at " + end);
    }
    CertificateNames names = CertificateNames.of(own);
    if (self != null && !names.includeNode(self.value())) {
      throw new IOException("the certificate in " + files.certificate() + " is for " + names
          + ", and this server needs the DNS name " + self + " or one that starts with " + self
          + ".");
    }
    if (self == null && !names.includeClient()) {
      throw new IOException("the certificate in " + files.certificate() + " is for " + names
          + ", and clients need the URI name quorate:client or quorate:operator");
    }
  }

  private static void checkChain(
      TlsFiles files, X509Certificate[] chain, X509TrustManager trust, boolean isServer)
      throws IOException {
    try {
      trust.checkClientTrusted(chain, ANY_KEY_EXCHANGE);
      if (isServer) {
        trust.checkServerTrusted(chain, ANY_KEY_EXCHANGE);
      }
    } catch (CertificateException e) {
      throw new IOException(
          "the certificate in " + files.certificate() + " does not fit the authorities in "
              + files.authorities() + ": " + TlsFailures.describe(e),
          e);
    }
  }
}
