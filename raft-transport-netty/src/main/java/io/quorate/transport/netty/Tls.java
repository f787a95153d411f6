// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import io.quorate.transport.netty.settings.TlsFiles;
import java.nio.file.Path;

/**
 * The certificates with which a server or a client uses mutual TLS (mTLS), in version 1.3. Both
 * ends of a connection present a certificate. Each end checks that a trusted certificate authority
 * (CA) has issued the certificate of the other end.
 *
 * <p>The subject alternative names (SAN) in a certificate decide what its owner may do:
 *
 * <ul>
 *   <li>A server needs a DNS name that equals its node id, or that starts with the node id and a
 *       dot. For example, {@code orders-0.orders.default.svc} is valid for the node
 *       {@code orders-0}.
 *   <li>A client needs the URI name {@code quorate:client}, or {@code quorate:operator} if it may
 *       also administer the cluster.
 * </ul>
 *
 * <p>Certificates can be rotated without a restart: changed files are reloaded, and new connections
 * use the new certificate. Existing connections stay open. If the new files cannot be used, the old
 * certificate stays in use, and the log says why.
 *
 * <p>Immutable and safe for use by any thread.
 */
public final class Tls {
  private final TlsFiles files;

  private Tls(TlsFiles files) {
    this.files = files;
  }

  /**
   * Returns TLS with the files {@code tls.crt}, {@code tls.key} and {@code ca.crt} in this
   * directory; see {@link #mutual(Path, Path, Path)}.
   */
  public static Tls mutual(Path directory) {
    return mutual(
        directory.resolve("tls.crt"), directory.resolve("tls.key"), directory.resolve("ca.crt"));
  }

  /**
   * Returns TLS with these PEM files. In cert-manager their names are {@code tls.crt},
   * {@code tls.key} and {@code ca.crt}.
   *
   * @param certificate certificate of this server or client, followed by the intermediate ones
   * @param key private key of the certificate, not encrypted
   * @param authorities certificates of the CAs that issue the certificates of the other ends
   */
  public static Tls mutual(Path certificate, Path key, Path authorities) {
    return new Tls(new TlsFiles(certificate, key, authorities));
  }

  /**
   * Returns a copy that also allows plaintext connections. This end uses TLS whenever the other end
   * can. By default, all connections need TLS.
   *
   * <p>Use this only while you switch a running cluster to TLS, or back. During that time, anybody
   * who reaches the port can connect without a certificate.
   */
  public Tls allowPlain() {
    return new Tls(files.withPlain());
  }

  /**
   * Returns a copy that uses OpenSSL instead of the JDK's implementation, which is the default. The
   * class path must contain {@code io.netty:netty-tcnative-boringssl-static} for the platform.
   * Otherwise the start fails.
   */
  public Tls openSsl() {
    return new Tls(files.withOpenSsl());
  }

  TlsFiles files() {
    return files;
  }

  @Override
  public String toString() {
    return "TLS with " + files.certificate() + (files.allowsPlain() ? ", or none" : "");
  }
}
