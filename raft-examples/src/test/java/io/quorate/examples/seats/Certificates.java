// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.seats;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/** Creates a directory with a certificate for each server. */
final class Certificates {
  private final X509Bundle authority;

  Certificates() throws Exception {
    authority = builder("authority").setIsCertificateAuthority(true).buildSelfSigned();
  }

  /** Writes the files that a server with this name needs. */
  void issue(String server, Path directory) throws Exception {
    issue(server, directory, authority);
  }

  private void issue(String server, Path directory, X509Bundle issuer) throws Exception {
    X509Bundle bundle = builder(server).addSanDnsName(server).buildIssuedBy(issuer);
    write(directory, "tls.crt", bundle.getCertificatePathPEM());
    write(directory, "tls.key", bundle.getPrivateKeyPEM());
    write(directory, "ca.crt", authority.getCertificatePEM());
  }

  /** Writes the files of a server whose certificate comes from an intermediate in clients.crt. */
  void issueBelowIntermediate(String server, Path directory) throws Exception {
    X509Bundle intermediate =
        builder("clients").setIsCertificateAuthority(true).buildIssuedBy(authority);
    write(directory, "clients.crt", intermediate.getCertificatePEM());
    issue(server, directory, intermediate);
  }

  /** Writes a key store for an operator, in the last of its 90 days. */
  void issueOperator(Path file, String password) throws Exception {
    X509Bundle bundle = builder("operator")
        .notBefore(Instant.now().minus(Duration.ofDays(89)))
        .addSanUriName("quorate:operator")
        .buildIssuedBy(authority);
    try (OutputStream out = Files.newOutputStream(file)) {
      bundle.toKeyStore(password.toCharArray()).store(out, password.toCharArray());
    }
  }

  private static CertificateBuilder builder(String name) {
    return new CertificateBuilder().ecp256().subject("CN=" + name);
  }

  private static void write(Path directory, String name, String text) throws IOException {
    Files.createDirectories(directory);
    Files.writeString(directory.resolve(name), text);
  }
}
