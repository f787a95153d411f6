// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.certificates;

import io.quorate.spi.StorageDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A directory with PEM files. */
record Folder(Path path) {
  static final String TRUSTED = "ca.crt";
  static final String OWN = "tls.crt";

  /** Returns false if the files have been given to another user. */
  boolean isReadable() {
    return Stream.of(TRUSTED, OWN)
        .map(path::resolve)
        .allMatch(file -> Files.isReadable(file) || Files.notExists(file));
  }

  /** Returns the certificate of the owner. */
  Optional<X509Certificate> own() throws IOException {
    return read(OWN).stream().findFirst();
  }

  /** Returns whether the owner has its certificate from a later authority than this one. */
  boolean hasLeft(X509Certificate authority) throws IOException {
    var issuer = own().map(X509Certificate::getIssuerX500Principal).orElse(null);
    return read(TRUSTED).stream()
        .anyMatch(other -> other.getSubjectX500Principal().equals(issuer)
            && other.getNotBefore().toInstant().isAfter(authority.getNotBefore().toInstant()));
  }

  /** Returns the certificates in a file, or none if it is missing. */
  List<X509Certificate> read(String name) throws IOException {
    Path file = path.resolve(name);
    if (!Files.exists(file)) {
      return List.of();
    }
    try (InputStream in = Files.newInputStream(file)) {
      return CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
          .map(X509Certificate.class::cast)
          .toList();
    } catch (CertificateException e) {
      throw new IOException("cannot read " + file + ": " + e.getMessage(), e);
    }
  }

  /** Replaces a file atomically, because a server may read it. Only this user can read it. */
  void write(String name, String label, byte[] content) throws IOException {
    StorageDirectory.create(path);
    String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    Path draft = Files.writeString(
        Files.createTempFile(path, name, ".part"),
        "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n");
    Files.move(draft, path.resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }
}
