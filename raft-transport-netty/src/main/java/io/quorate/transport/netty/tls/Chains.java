// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import io.quorate.text.Printable;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/** Builds chains from certificates in any order, with duplicates and unrelated ones among them. */
final class Chains {
  /** Order in which a valid certificate is greater than an invalid one, and then a later end. */
  static final Comparator<X509Certificate> BY_VALIDITY =
      Comparator.comparing(Chains::isValid).thenComparing(Chains::end);

  private Chains() {}

  /**
   * Returns the chain that this end presents, without the root. It includes intermediates that only
   * the file of the authorities has, and cross-signed ones, because the other end may need them.
   */
  static List<X509Certificate> toPresent(
      X509Certificate own, List<X509Certificate> others, List<X509Certificate> authorities) {
    List<X509Certificate> candidates = Stream.concat(others.stream(), authorities.stream())
        .filter(candidate -> !isRoot(candidate))
        .toList();
    List<X509Certificate> trusted = leadingTo(authorities, candidates);
    List<X509Certificate> chain = new ArrayList<>(List.of(own));
    while (true) {
      X509Certificate last = chain.getLast();
      Optional<X509Certificate> next = issuerOf(last, trusted)
          .or(() -> issuerOf(last, candidates))
          .filter(issuer -> !hasKeyOf(chain, issuer));
      // An expired cross-signature would only spoil a chain that is complete without it.
      if (next.isEmpty() || (!isValid(next.get()) && issuerOf(last, authorities).isPresent())) {
        return chain;
      }
      chain.add(next.get());
    }
  }

  /**
   * Returns the candidates with a valid path to an authority. Of the copies of a cross-signed one,
   * only the nearest count, so that no path runs in a circle.
   */
  private static List<X509Certificate> leadingTo(
      List<X509Certificate> authorities, List<X509Certificate> candidates) {
    List<X509Certificate> found = new ArrayList<>();
    List<X509Certificate> level = authorities.stream().filter(Chains::isValid).toList();
    while (!level.isEmpty()) {
      List<X509Certificate> issuers = level;
      level = candidates.stream()
          .filter(one -> isValid(one) && !hasKeyOf(found, one))
          .filter(one -> issuerOf(one, issuers).isPresent())
          .toList();
      found.addAll(level);
    }
    return found;
  }

  /** Leaves out each certificate that a renewed one has replaced. */
  static List<X509Certificate> bestOfEachSubject(List<X509Certificate> certificates) {
    Map<X500Principal, X509Certificate> best = new LinkedHashMap<>();
    for (X509Certificate one : certificates) {
      best.merge(one.getSubjectX500Principal(), one, BinaryOperator.maxBy(BY_VALIDITY));
    }
    return List.copyOf(best.values());
  }

  /** Returns the certificates on which trust in a chain depends, including the root if known. */
  static List<X509Certificate> toRoot(
      List<X509Certificate> chain, List<X509Certificate> authorities) {
    List<X509Certificate> path = new ArrayList<>();
    for (X509Certificate certificate : chain) {
      path.add(certificate);
      Optional<X509Certificate> root = issuerOf(certificate, authorities).filter(Chains::isRoot);
      if (root.isPresent()) {
        path.add(root.get());
        break;
      }
    }
    return path.stream().distinct().toList();
  }

  /** Returns the best of the candidates that have signed a certificate. */
  static Optional<X509Certificate> issuerOf(
      X509Certificate certificate, List<X509Certificate> candidates) {
    return candidates.stream().filter(issuer -> hasIssued(issuer, certificate)).max(BY_VALIDITY);
  }

  static boolean hasIssued(X509Certificate issuer, X509Certificate certificate) {
    if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
      return false;
    }
    try {
      certificate.verify(issuer.getPublicKey());
      return true;
    } catch (GeneralSecurityException _) {
      return false;
    }
  }

  static boolean hasKeyOf(List<X509Certificate> certificates, X509Certificate wanted) {
    return certificates.stream().anyMatch(one -> one.getPublicKey().equals(wanted.getPublicKey()));
  }

  private static boolean isRoot(X509Certificate certificate) {
    return hasIssued(certificate, certificate);
  }

  static boolean isValid(X509Certificate certificate) {
    Instant now = Instant.now();
    return !now.isBefore(start(certificate)) && !now.isAfter(end(certificate));
  }

  static Instant start(X509Certificate certificate) {
    return certificate.getNotBefore().toInstant();
  }

  static Instant end(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }

  static String subject(X509Certificate certificate) {
    return Printable.of(certificate.getSubjectX500Principal().getName());
  }
}
