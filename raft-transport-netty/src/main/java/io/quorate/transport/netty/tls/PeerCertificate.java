// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import io.netty.handler.ssl.SslHandler;
import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import io.quorate.client.Preview10Texts;
import io.quorate.spi.ClientRole;
import io.quorate.transport.netty.RefusalReason;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.RefusedException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether the certificate of the other end allows the role that this end claims. A
 * connection without TLS has no certificate, so anybody can act as a node or as a client.
 */
public final class PeerCertificate {
  /** The authorities of a connection with TLS. */
  static final AttributeKey<Trust> TRUST = AttributeKey.valueOf(PeerCertificate.class, "trust");

  /** The result of the second validation of the chain, which is too expensive to repeat. */
  private static final AttributeKey<Boolean> ALL_ROLES =
      AttributeKey.valueOf(PeerCertificate.class, "allRoles");

  private PeerCertificate() {}

  /** Checks that the other end may be a client. */
  public static void checkClient(Connection connection) throws RefusedException {
    CertificateNames names = namesOf(connection);
    if (names != null && !names.includeClient()) {
      throw new RefusedException(
          RefusalReason.UNTRUSTED,
          Preview10Texts.CERTIFICATE + " is for " + names + ", and clients need quorate:client or"
              + " quorate:operator");
    }
  }

  /** Returns whether the connection does not use TLS. */
  public static boolean isMissing(Connection connection) {
    return connection.channel().pipeline().get(SslHandler.class) == null;
  }

  /** Checks that the other end is this node. */
  public static void checkNode(Connection connection, String node) throws RefusedException {
    CertificateNames names = namesOf(connection);
    if (names != null && !names.includeNode(node)) {
      throw new RefusedException(
          RefusalReason.UNTRUSTED,
          Preview10Texts.CERTIFICATE + " is for " + names + ", not for node " + node);
    }
    if (names != null && !mayHaveAllRoles(connection)) {
      throw new RefusedException(
          RefusalReason.UNTRUSTED,
          Preview10Texts.CERTIFICATE + " of node " + node + " comes from an authority for clients");
    }
  }

  /** Returns the role of a client. */
  public static ClientRole roleOf(Connection connection) {
    CertificateNames names = namesOf(connection);
    if (names == null) {
      return ClientRole.ANYBODY;
    }
    return names.includeOperator() && mayHaveAllRoles(connection)
        ? ClientRole.OPERATOR
        : ClientRole.CLIENT;
  }

  /** Returns the subject and the address of the other end, for the log. */
  public static String describe(Connection connection) {
    SslHandler tls = connection.channel().pipeline().get(SslHandler.class);
    String from = " from " + connection.remoteHost();
    if (tls == null) {
      return "a client without a certificate" + from;
    }
    // The subject may be empty or shared, so the serial number tells certificates apart.
    X509Certificate certificate = chainOf(tls).get(0);
    return "\"" + Chains.subject(certificate) + "\" (serial "
        + certificate.getSerialNumber().toString(16) + ")" + from;
  }

  private static boolean mayHaveAllRoles(Connection connection) {
    Attribute<Boolean> known = connection.channel().attr(ALL_ROLES);
    if (known.get() == null) {
      SslHandler tls = connection.channel().pipeline().get(SslHandler.class);
      Trust trust = connection.channel().attr(TRUST).get();
      known.set(trust.givesAllRoles(chainOf(tls), !tls.engine().getUseClientMode()));
    }
    return known.get();
  }

  /** Returns the names in the certificate of the other end, or null if there is no TLS. */
  private static @Nullable CertificateNames namesOf(Connection connection) {
    SslHandler tls = connection.channel().pipeline().get(SslHandler.class);
    try {
      return tls == null ? null : CertificateNames.of(chainOf(tls).get(0));
    } catch (CertificateParsingException e) {
      throw new IllegalStateException("TLS accepted a certificate that cannot be read", e);
    }
  }

  static List<X509Certificate> chainOf(SslHandler tls) {
    try {
      return Stream.of(tls.engine().getSession().getPeerCertificates())
          .map(X509Certificate.class::cast)
          .toList();
    } catch (SSLPeerUnverifiedException e) {
      throw new IllegalStateException("TLS accepted an end without a certificate", e);
    }
  }
}
