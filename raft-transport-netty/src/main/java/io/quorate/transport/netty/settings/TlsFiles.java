// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.settings;

import static java.util.Objects.requireNonNull;

import java.nio.file.Path;

/** The PEM files of one end, and how it uses them. {@code Tls} explains the components. */
public record TlsFiles(
    Path certificate, Path key, Path authorities, boolean allowsPlain, boolean usesOpenSsl) {
  public TlsFiles {
    requireNonNull(certificate, "certificate");
    requireNonNull(key, "key");
    requireNonNull(authorities, "authorities");
  }

  /** Creates the files of an end that demands TLS, and uses the implementation of the JDK. */
  public TlsFiles(Path certificate, Path key, Path authorities) {
    this(certificate, key, authorities, false, false);
  }

  public TlsFiles withPlain() {
    return new TlsFiles(certificate, key, authorities, true, usesOpenSsl);
  }

  public TlsFiles withOpenSsl() {
    return new TlsFiles(certificate, key, authorities, allowsPlain, true);
  }
}
