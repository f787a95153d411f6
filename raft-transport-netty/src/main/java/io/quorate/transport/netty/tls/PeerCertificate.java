// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import io.netty.handler.ssl.SslHandler;
import io.quorate.spi.ClientRole;
import io.quorate.transport.netty.RefusalReason;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.RefusedException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether the certificate of the other end allows the role that this end claims. A
 * connection without TLS has no certificate, so anybody can act as a node or as a client.
 */
public final class PeerCertificate {
  private PeerCertificate() {}

  /** Checks that the other end may be a client. */
  public static void checkClient(Connection connection) throws RefusedException {
    CertificateNames names = namesOf(connection);
    if (names != null && !names.includeClient()) {
      throw new RefusedException(
          RefusalReason.UNTRUSTED,
          "the certificate is for " + names + ", and clients need quorate:client or"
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
          RefusalReason.UNTRUSTED, "the certificate is for " + names + ", not for node " + node);
    }
  }

  /** Returns the role of a client. */
  public static ClientRole roleOf(Connection connection) {
    CertificateNames names = namesOf(connection);
    if (names == null) {
      return ClientRole.ANYBODY;
    }
    return names.includeOperator() ? ClientRole.OPERATOR : ClientRole.CLIENT;
  }

  /** Returns the names in the certificate of the other end, or null if there is no TLS. */
  private static @Nullable CertificateNames namesOf(Connection connection) {
    SslHandler tls = connection.channel().pipeline().get(SslHandler.class);
    if (tls == null) {
      return null;
    }
    try {
      return CertificateNames.of(
          (X509Certificate) tls.engine().getSession().getPeerCertificates()[0]);
    } catch (SSLPeerUnverifiedException | CertificateParsingException e) {
      throw new IllegalStateException("TLS accepted a certificate that cannot be read", e);
    }
  }
}
