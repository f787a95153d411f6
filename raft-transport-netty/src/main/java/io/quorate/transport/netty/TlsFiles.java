// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import static java.util.Objects.requireNonNull;

import java.nio.file.Path;

/** The PEM files of one end, and how it uses them. {@link Tls} explains the components. */
record TlsFiles(
    Path certificate, Path key, Path authorities, boolean allowsPlain, boolean usesOpenSsl) {
  TlsFiles {
    requireNonNull(certificate, "certificate");
    requireNonNull(key, "key");
    requireNonNull(authorities, "authorities");
  }

  /** Creates the files of an end that demands TLS, and uses the implementation of the JDK. */
  TlsFiles(Path certificate, Path key, Path authorities) {
    this(certificate, key, authorities, false, false);
  }

  TlsFiles withPlain() {
    return new TlsFiles(certificate, key, authorities, true, usesOpenSsl);
  }

  TlsFiles withOpenSsl() {
    return new TlsFiles(certificate, key, authorities, allowsPlain, true);
  }
}
