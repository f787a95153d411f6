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
 * certificate stays in use, and the log says why. After a reload, a server tries a handshake with
 * each connected member, and reports a failure as the finding {@code certificate}.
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
   * Returns TLS with these files. In cert-manager their names are {@code tls.crt}, {@code tls.key}
   * and {@code ca.crt}. Each may be PEM, DER, PKCS#7 or a key store, whatever its name is.
   *
   * @param certificate certificate of this server or client and the intermediate ones, in any order
   * @param key private key of the certificate; an encrypted one needs a {@link #password}
   * @param authorities certificates of the CAs that issue the certificates of the other ends
   */
  public static Tls mutual(Path certificate, Path key, Path authorities) {
    return new Tls(new TlsFiles(certificate, key, authorities));
  }

  /**
   * Returns TLS with key stores of the types PKCS#12 or JKS, which usually need a
   * {@link #password}.
   *
   * @param keyStore store with the key and its chain. Among several keys, the one whose certificate
   *     names this server, or a client, is used.
   * @param trustStore store with the trusted CAs, or a PEM file. It may be the key store.
   */
  public static Tls keyStore(Path keyStore, Path trustStore) {
    return mutual(keyStore, keyStore, trustStore);
  }

  /**
   * Returns a copy that also knows this password. Each store and each key is opened with the first
   * password that fits, so call this method again if they have different ones. The array is copied.
   * Once a password is given, every store needs one that fits, also a trust store.
   */
  public Tls password(char[] password) {
    return new Tls(files.with(files.passwords().plus(password)));
  }

  /**
   * Returns a copy that also knows the {@linkplain #password passwords} in this file, one in each
   * line. The file is reloaded like the others, so a new key may have a new password.
   */
  public Tls passwordFile(Path file) {
    return new Tls(files.with(files.passwords().plusFile(file)));
  }

  /**
   * Returns a copy that also accepts clients from the CAs in this file. These CAs can make neither
   * a server nor an operator, even as intermediates below a trusted root: the owner of such a
   * certificate with {@code quorate:operator} is an ordinary client.
   *
   * <p>This holds for every certificate in the file, so leave out the CAs that the servers share. A
   * CA that is also among the other authorities is refused at the start.
   */
  public Tls clientAuthorities(Path file) {
    return new Tls(files.withClientAuthorities(file));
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

  /**
   * Returns a copy that closes a connection when the certificate that the other end has presented
   * on it expires. By default, an expiry only prevents new connections, and an open one keeps its
   * rights.
   *
   * <p>A connection keeps the certificate with which it began. So it also ends if the other end has
   * renewed its certificate meanwhile. That end then connects again, as after any lost connection.
   */
  public Tls closeExpired() {
    return new Tls(files.withCloseExpired());
  }

  TlsFiles files() {
    return files;
  }

  @Override
  public String toString() {
    return "TLS with " + files.certificate() + (files.allowsPlain() ? ", or none" : "");
  }
}
