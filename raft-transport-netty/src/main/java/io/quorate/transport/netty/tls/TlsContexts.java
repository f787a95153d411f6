// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.quorate.model.NodeId;
import io.quorate.text.Printable;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.settings.TlsFiles;
import io.quorate.transport.netty.tls.CertificateExpiry.Monitored;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The certificates of a {@link TlsFiles}, for connections that this end accepts or opens.
 *
 * @param monitored certificate of this end, followed by the authorities that must not expire
 */
record TlsContexts(
    SslContext accepting, SslContext connecting, Trust trust, List<Monitored> monitored) {
  private static final SafeLogger LOG = SafeLogger.limited(TlsContexts.class);
  private static final String ANY_PURPOSE = "2.5.29.37.0";
  private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
  private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";

  /**
   * Reads the files, and checks that the other ends will accept the certificate.
   *
   * @param self this server, or null for a client
   * @throws IOException if the files cannot be used; the message names the file and the reason
   */
  static TlsContexts load(TlsFiles files, @Nullable NodeId self) throws IOException {
    return load(files, self, warning -> LOG.warn("{}", warning));
  }

  /** Loads the files, and passes their warnings on, also if they cannot be used. */
  static TlsContexts load(TlsFiles files, @Nullable NodeId self, Consumer<String> warnings)
      throws IOException {
    Map<Path, TlsFile> opened = new LinkedHashMap<>();
    try {
      return read(files, self, opened);
    } catch (GeneralSecurityException | SSLException | IllegalArgumentException e) {
      throw new IOException(
          "cannot use " + files.certificate() + ": " + TlsFailures.describe(e), e);
    } finally {
      opened.values().forEach(file -> file.warning().ifPresent(warnings));
    }
  }

  /** Reads a file once, even if it has several purposes. */
  private static TlsFile open(Path path, List<String> passwords, Map<Path, TlsFile> opened)
      throws IOException {
    TlsFile file = opened.get(path);
    if (file == null) {
      file = new TlsFile(path, passwords);
      opened.put(path, file);
    }
    return file;
  }

  private static TlsContexts read(TlsFiles files, @Nullable NodeId self, Map<Path, TlsFile> opened)
      throws GeneralSecurityException, IOException {
    List<String> passwords = TlsFile.passwords(files.passwords());
    List<X509Certificate> certificates =
        open(files.certificate(), passwords, opened).certificates();
    TlsFile keyFile = open(files.key(), passwords, opened);
    Identity own = Identity.find(files, keyFile.keys(), certificates, self);
    List<X509Certificate> authorities =
        open(files.authorities(), passwords, opened).authorities();
    Path clientFile = files.clientAuthorities();
    List<X509Certificate> ofClients =
        clientFile == null ? List.of() : open(clientFile, passwords, opened).authorities();

    List<X509Certificate> chain = Chains.toPresent(own.certificate(), certificates, authorities);
    Trust trust = Trust.of(files, authorities, ofClients);
    checkValidity(files, chain, authorities);
    checkChain(files, chain, trust, self != null);
    List<Monitored> monitored = toMonitor(files, chain, authorities);
    if (clientFile != null) {
      Chains.bestOfEachSubject(ofClients)
          .forEach(one ->
              monitored.add(new Monitored(one, clientFile, CertificateExpiry.validityOf(one))));
    }
    TlsContexts contexts = new TlsContexts(
        accepting(files, own, chain, trust.any()),
        connecting(files, own, chain, trust.main()),
        trust,
        List.copyOf(monitored));
    contexts.tryHandshake(files, own, chain, self != null);
    return contexts;
  }

  private void tryHandshake(
      TlsFiles files, Identity own, List<X509Certificate> chain, boolean isServer)
      throws GeneralSecurityException, IOException {
    try {
      if (isServer) {
        TrialHandshake.run(accepting, connecting);
      } else {
        X509TrustManager itself = new TrialHandshake.OwnCertificate(own.certificate());
        TrialHandshake.run(
            accepting(files, own, chain, itself), connecting(files, own, chain, itself));
      }
    } catch (SSLException e) {
      throw Identity.unusableKey(
          files,
          own.certificate(),
          "a handshake with " + (files.usesOpenSsl() ? "OpenSSL" : "the JDK's TLS")
              + " fails with it and " + files.certificate() + ": " + TlsFailures.describe(e),
          e);
    }
  }

  /**
   * Returns the chain with its root. An authority that ends before the server's certificate cuts
   * its time short, so the warning comes at least as early as for that certificate.
   */
  private static List<Monitored> toMonitor(
      TlsFiles files, List<X509Certificate> chain, List<X509Certificate> authorities) {
    Duration ofOwn = CertificateExpiry.validityOf(chain.get(0));
    List<Monitored> monitored = new ArrayList<>();
    for (X509Certificate one : Chains.toRoot(chain, authorities)) {
      boolean isAuthority = !monitored.isEmpty() && authorities.contains(one);
      monitored.add(new Monitored(
          one,
          isAuthority ? files.authorities() : files.certificate(),
          Collections.max(List.of(ofOwn, CertificateExpiry.validityOf(one)))));
    }
    return monitored;
  }

  private static SslContext accepting(
      TlsFiles files, Identity own, List<X509Certificate> chain, X509TrustManager trust)
      throws GeneralSecurityException, IOException {
    SslContextBuilder builder = files.usesOpenSsl()
        ? SslContextBuilder.forServer(own.key(), chain)
        : SslContextBuilder.forServer(keyManagers(own, chain));
    return build(builder.clientAuth(ClientAuth.REQUIRE), trust, provider(files));
  }

  /** Netty ignores {@link #keyStoreType} for a server with the JDK's TLS. */
  private static KeyManagerFactory keyManagers(Identity own, List<X509Certificate> chain)
      throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance(keyStoreType());
    store.load(null, null);
    store.setKeyEntry("key", own.key(), new char[0], chain.toArray(X509Certificate[]::new));
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, new char[0]);
    return keys;
  }

  private static SslContext connecting(
      TlsFiles files, Identity own, List<X509Certificate> chain, X509TrustManager trust)
      throws IOException {
    return build(forClient().keyManager(own.key(), chain), trust, provider(files));
  }

  /**
   * Returns a builder that does not check host names. The handshake compares node ids instead,
   * because servers can move.
   */
  private static SslContextBuilder forClient() {
    return SslContextBuilder.forClient().endpointIdentificationAlgorithm(null);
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
        .keyStoreType(keyStoreType())
        .trustManager(trust)
        // Resuming an old session would skip the check whether the certificate has expired.
        .sessionTimeout(1)
        .build();
  }

  /**
   * Returns the type of the key's store in memory. It has no password, so PBKDF2 in PKCS #12 would
   * protect nothing. A JVM with another default or without JKS, as for FIPS, keeps its default.
   */
  private static String keyStoreType() {
    String usual = KeyStore.getDefaultType();
    try {
      return usual.equalsIgnoreCase("PKCS12") ? KeyStore.getInstance("JKS").getType() : usual;
    } catch (KeyStoreException _) {
      return usual;
    }
  }

  /** Checks the chain below the first trusted authority, as the other end will. */
  private static void checkValidity(
      TlsFiles files, List<X509Certificate> chain, List<X509Certificate> authorities)
      throws IOException {
    for (X509Certificate one : chain) {
      boolean isOwn = one.equals(chain.get(0));
      if (!isOwn && Chains.hasKeyOf(authorities, one)) {
        return;
      }
      if (!Chains.isValid(one)) {
        Instant now = Instant.now();
        throw new IOException((isOwn ? "the certificate" : "the authority " + Chains.subject(one))
            + " in " + files.certificate()
            + (now.isAfter(Chains.end(one))
                ? " expired at " + Chains.end(one)
                : " is not valid yet: it begins at " + Chains.start(one))
            + ", and the clock of this machine shows " + now);
      }
    }
  }

  /** Only the servers know which authorities they accept for clients. */
  private static void checkChain(
      TlsFiles files, List<X509Certificate> chain, Trust trust, boolean isServer)
      throws GeneralSecurityException, IOException {
    X509Certificate[] array = chain.toArray(X509Certificate[]::new);
    String subject = "the certificate in " + files.certificate();
    List<String> purposes = chain.get(0).getExtendedKeyUsage();
    if (purposes != null
        && !purposes.contains(ANY_PURPOSE)
        && !(purposes.contains(CLIENT_AUTH) && (!isServer || purposes.contains(SERVER_AUTH)))) {
      throw new IOException(subject + " needs the extendedKeyUsage clientAuth"
          + (isServer ? " and serverAuth, because servers connect to each other" : ""));
    }
    if (!isServer) {
      return;
    }
    try {
      trust.main().checkClientTrusted(array, Trust.ANY_KEY_EXCHANGE);
      trust.main().checkServerTrusted(array, Trust.ANY_KEY_EXCHANGE);
    } catch (CertificateException e) {
      throw new IOException(
          subject + " does not fit the authorities in " + files.authorities() + ": "
              + TlsFailures.describe(e) + " (its chain ends with the issuer "
              + Printable.of(array[array.length - 1].getIssuerX500Principal().getName()) + ")",
          e);
    }
    if (!trust.givesAllRoles(chain, true)) {
      List<String> names = chain.stream()
          .filter(one -> Chains.hasKeyOf(trust.onlyForClients(), one))
          .map(Chains::subject)
          .toList();
      throw new IOException(subject + " comes from " + String.join(" and ", names) + " in "
          + files.clientAuthorities() + ", which cannot make a server");
    }
  }
}
