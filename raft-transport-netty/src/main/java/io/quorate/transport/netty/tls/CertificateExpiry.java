// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.text.FindingKind;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Warns before the certificate of this end expires, or one of the authorities that it needs. */
final class CertificateExpiry {
  private static final Duration WEEK = Duration.ofDays(7);
  private static final Duration LONGEST_WARNING = Duration.ofDays(90);

  private CertificateExpiry() {}

  /**
   * A certificate whose end matters.
   *
   * @param validity time from which the time of the warning is computed
   */
  record Monitored(X509Certificate certificate, Path file, Duration validity) {
    Instant end() {
      return Chains.end(certificate);
    }

    /** The warning must begin after the usual renewal, which leaves a third or a sixth. */
    boolean isDue(Instant now) {
      Duration wanted = Collections.max(List.of(validity.dividedBy(10), WEEK));
      Duration warning = Collections.min(List.of(wanted, validity.dividedBy(4), LONGEST_WARNING));
      return !now.plus(warning).isBefore(end());
    }
  }

  static Duration validityOf(X509Certificate certificate) {
    return Duration.between(Chains.start(certificate), Chains.end(certificate));
  }

  /**
   * Returns a finding about all certificates that expire soon. Also returns one if the files have
   * changed and cannot be used.
   *
   * @param monitored the server's own certificate, followed by the authorities
   * @param failure reason why newer files cannot be used, or null
   */
  static @Nullable Finding find(
      NodeId self, List<Monitored> monitored, @Nullable String failure, Instant now) {
    Warning warning = warn(self.toString(), monitored, failure, now);
    return warning == null
        ? null
        : new Finding(
            FindingKind.CERTIFICATE.id(),
            self,
            warning.problem,
            warning.advice + " The server reads new files by itself.");
  }

  /** Returns the text of {@link #find} for a client, or null. */
  static @Nullable String warnClient(List<Monitored> monitored, Instant now) {
    Warning warning = warn("this client", monitored, null, now);
    return warning == null ? null : warning.problem + " " + warning.advice;
  }

  private record Warning(String problem, String advice) {}

  private static @Nullable Warning warn(
      String owner, List<Monitored> monitored, @Nullable String failure, Instant now) {
    List<Monitored> due = monitored.stream().filter(one -> one.isDue(now)).toList();
    if (failure == null && due.isEmpty()) {
      return null;
    }
    Monitored own = monitored.get(0);
    List<String> problems = new ArrayList<>();
    Set<String> advice = new LinkedHashSet<>();
    for (Monitored one : due.isEmpty() ? List.of(own) : due) {
      boolean isOwn = one.equals(own);
      Duration left = Duration.between(now, one.end());
      problems.add((isOwn ? "The certificate" : "The authority " + Chains.subject(one.certificate))
          + " of " + owner
          + (left.isNegative() ? " expired at " + one.end() : " expires in " + inWords(left)));
      advice.add(
          isOwn
              ? "Replace " + one.file + " and its key."
              : "Replace the authority in " + one.file
                  + ", and the certificates that it has issued.");
    }
    return new Warning(
        String.join(". ", problems)
            + (failure == null ? "." : ", and the new files cannot be used: " + failure + "."),
        due.isEmpty()
            ? "Correct these files before the next restart, which would fail."
            : String.join(" ", advice));
  }

  private static String inWords(Duration left) {
    if (left.toHours() < 2) {
      return left.toMinutes() + " min";
    }
    return left.toHours() < 48 ? left.toHours() + " h" : left.toDays() + " days";
  }
}
