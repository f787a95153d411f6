// SPDX-License-Identifier: Apache-2.0
/**
 * Mutual TLS, below the frames. {@code TlsLayer} adds it to a connection, {@code TlsFailures}
 * reports a failed TLS handshake, and {@code PeerCertificate} refuses a certificate of the wrong
 * node or role. {@code TlsCertificates} loads and reloads the files: {@code TlsFile} reads each,
 * {@code Identity}, {@code Chains} and {@code Trust} sort their content, and {@code TlsContexts}
 * checks the result. {@code CertificateExpiry} watches the certificate of this end, and
 * {@code PeerExpiry} that of the other end.
 *
 * <p>The TLS threads compute handshakes and reload files, and the network thread does the rest. May
 * use {@code codec}, {@code connection}, {@code settings} and {@code threads}.
 */
@NullMarked
package io.quorate.transport.netty.tls;

import org.jspecify.annotations.NullMarked;
