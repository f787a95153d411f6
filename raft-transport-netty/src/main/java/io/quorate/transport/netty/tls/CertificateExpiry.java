// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Warns before the certificate of a server expires. */
final class CertificateExpiry {
  private static final Duration WARNING = Duration.ofDays(7);

  /** Validity up to which certificates count as short-lived. A program replaces them in time. */
  private static final Duration SHORT = Duration.ofDays(3);

  private CertificateExpiry() {}

  /**
   * Returns a finding if the certificate expires soon: within a week, or in the last quarter of its
   * validity if it is short-lived. Also returns one if the files have changed and cannot be used.
   *
   * @param file file from which the certificate comes
   * @param failure reason why newer files cannot be used, or null
   */
  static @Nullable Finding find(
      NodeId self, X509Certificate certificate, Path file, @Nullable String failure, Instant now) {
    Instant end = certificate.getNotAfter().toInstant();
    Duration validity = Duration.between(certificate.getNotBefore().toInstant(), end);
    Duration limit = validity.compareTo(SHORT) > 0 ? WARNING : validity.dividedBy(4);
    Duration left = Duration.between(now, end);
    if (failure == null && left.compareTo(limit) > 0) {
      return null;
    }
    String expiry = left.isNegative() ? "expired at " + end : "expires in " + inWords(left);
    return new Finding(
        "certificate",
        self,
        "The certificate of " + self + " " + expiry
            + (failure == null ? "." : ", and the new files cannot be used: " + failure + "."),
        "Replace " + file + " and its key. The server reads new files by itself.");
  }

  private static String inWords(Duration left) {
    return left.toHours() < 48 ? left.toHours() + " h" : left.toDays() + " days";
  }
}
