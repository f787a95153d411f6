// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import io.quorate.model.Bytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads certificates and keys from PEM files. Every exception names the file and the reason. */
final class Pem {
  private static final int MAX_FILE_BYTES = 1 << 20;
  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([^-]+)-----END \\1-----");

  private Pem() {}

  private record Block(String type, Bytes content) {}

  /** Returns the certificates in a file. There is at least one. */
  static X509Certificate[] certificates(Path file) throws IOException {
    List<X509Certificate> certificates = new ArrayList<>();
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      for (Block block : read(file)) {
        if (block.type.equals("CERTIFICATE")) {
          certificates.add((X509Certificate)
              factory.generateCertificate(new ByteArrayInputStream(block.content.toByteArray())));
        }
      }
    } catch (GeneralSecurityException e) {
      throw new IOException(file + " contains a damaged certificate: " + e.getMessage(), e);
    }
    if (certificates.isEmpty()) {
      throw new IOException(file + " contains no certificate in PEM format");
    }
    return certificates.toArray(X509Certificate[]::new);
  }

  /** Returns the private key that belongs to a certificate. */
  static PrivateKey key(Path file, X509Certificate certificate) throws IOException {
    for (Block block : read(file)) {
      if (block.type.endsWith("PRIVATE KEY") && !block.type.startsWith("ENCRYPTED")) {
        try {
          return PrivateKeys.of(
              block.type, block.content.toByteArray(), certificate.getPublicKey());
        } catch (GeneralSecurityException e) {
          throw new IOException("the key in " + file + " does not belong to the certificate", e);
        }
      }
    }
    throw new IOException(file + " contains no private key in PEM format, or an encrypted one");
  }

  private static List<Block> read(Path file) throws IOException {
    List<Block> blocks = new ArrayList<>();
    Matcher matcher = BLOCK.matcher(text(file));
    try {
      while (matcher.find()) {
        blocks.add(new Block(
            matcher.group(1), Bytes.wrap(Base64.getMimeDecoder().decode(matcher.group(2)))));
      }
    } catch (IllegalArgumentException e) {
      throw new IOException(file + " is damaged: " + e.getMessage(), e);
    }
    return blocks;
  }

  private static String text(Path file) throws IOException {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(MAX_FILE_BYTES + 1);
    } catch (NoSuchFileException e) {
      throw new IOException("there is no file " + file, e);
    } catch (AccessDeniedException e) {
      throw new IOException("no permission to read " + file, e);
    } catch (IOException e) {
      throw new IOException("cannot read " + file + ": " + e.getMessage(), e);
    }
    if (bytes.length > MAX_FILE_BYTES) {
      throw new IOException(
          file + " is larger than 1 MiB, so it cannot be a file with certificates");
    }
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }
}
