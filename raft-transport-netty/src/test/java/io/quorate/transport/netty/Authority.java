// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** A certificate authority for tests. It writes the same files as cert-manager. */
final class Authority {
  private final X509Bundle root;

  Authority() throws Exception {
    root = builder("authority", 2).setIsCertificateAuthority(true).buildSelfSigned();
  }

  private static CertificateBuilder builder(String subject, int days) {
    Instant now = Instant.now();
    return new CertificateBuilder()
        .ecp256()
        .subject("CN=" + subject)
        .notBefore(now.minus(Duration.ofDays(2)))
        .notAfter(now.plus(Duration.ofDays(days)));
  }

  /**
   * Returns a certificate with these names. Names with a colon are URIs.
   *
   * @param days number of days until the certificate expires, negative if it has expired
   */
  X509Bundle certificate(int days, String... names) throws Exception {
    CertificateBuilder builder = builder("any", days);
    for (String name : names) {
      if (name.contains(":")) {
        builder.addSanUriName(name);
      } else {
        builder.addSanDnsName(name);
      }
    }
    return builder.buildIssuedBy(root);
  }

  /** Writes a certificate with these names, its key and the authority into a directory. */
  Tls issue(Path directory, String... names) throws Exception {
    return write(directory, certificate(1, names));
  }

  Tls write(Path directory, X509Bundle certificate) throws IOException {
    Files.createDirectories(directory);
    TlsFiles files = filesIn(directory);
    Files.writeString(files.certificate(), certificate.getCertificatePathPEM());
    Files.writeString(files.key(), certificate.getPrivateKeyPEM());
    Files.writeString(files.authorities(), root.getCertificatePEM());
    return Tls.mutual(directory);
  }

  static TlsFiles filesIn(Path directory) {
    return new TlsFiles(
        directory.resolve("tls.crt"), directory.resolve("tls.key"), directory.resolve("ca.crt"));
  }

  /** Connects with a certificate, or without one. */
  RawEnd connect(SocketAddress address, @Nullable X509Bundle certificate) throws Exception {
    Socket socket = context(certificate).getSocketFactory().createSocket();
    socket.connect(address);
    return RawEnd.of(socket);
  }

  /** Returns a server with this certificate. */
  ServerSocket listen(X509Bundle certificate) throws Exception {
    return context(certificate)
        .getServerSocketFactory()
        .createServerSocket(0, 5, InetAddress.getLoopbackAddress());
  }

  private SSLContext context(@Nullable X509Bundle certificate) throws Exception {
    KeyManager[] keys =
        certificate == null ? null : certificate.toKeyManagerFactory().getKeyManagers();
    SSLContext context = SSLContext.getInstance("TLSv1.3");
    context.init(keys, new TrustManager[] {root.toTrustManager()}, null);
    return context;
  }
}
