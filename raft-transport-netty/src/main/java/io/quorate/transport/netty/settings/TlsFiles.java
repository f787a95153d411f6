// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.settings;

import static java.util.Objects.requireNonNull;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files of one end, and how it uses them. {@code Tls} explains the components. */
public record TlsFiles(
    Path certificate,
    Path key,
    Path authorities,
    @Nullable Path clientAuthorities,
    Passwords passwords,
    boolean allowsPlain,
    boolean usesOpenSsl,
    boolean closesExpired) {
  public TlsFiles {
    requireNonNull(certificate, "certificate");
    requireNonNull(key, "key");
    requireNonNull(authorities, "authorities");
  }

  /** Creates the files of an end that demands TLS, and uses the implementation of the JDK. */
  public TlsFiles(Path certificate, Path key, Path authorities) {
    this(certificate, key, authorities, null, Passwords.NONE, false, false, false);
  }

  public TlsFiles withPlain() {
    return new TlsFiles(
        certificate,
        key,
        authorities,
        clientAuthorities,
        passwords,
        true,
        usesOpenSsl,
        closesExpired);
  }

  public TlsFiles withOpenSsl() {
    return new TlsFiles(
        certificate,
        key,
        authorities,
        clientAuthorities,
        passwords,
        allowsPlain,
        true,
        closesExpired);
  }

  public TlsFiles withCloseExpired() {
    return new TlsFiles(
        certificate,
        key,
        authorities,
        clientAuthorities,
        passwords,
        allowsPlain,
        usesOpenSsl,
        true);
  }

  public TlsFiles withClientAuthorities(Path file) {
    requireNonNull(file, "file");
    return new TlsFiles(
        certificate, key, authorities, file, passwords, allowsPlain, usesOpenSsl, closesExpired);
  }

  public TlsFiles with(Passwords others) {
    return new TlsFiles(
        certificate,
        key,
        authorities,
        clientAuthorities,
        others,
        allowsPlain,
        usesOpenSsl,
        closesExpired);
  }

  /** Returns all files whose change is a reason to load the certificates again. */
  public List<Path> all() {
    return Stream.concat(
            Stream.of(certificate, key, authorities, clientAuthorities).filter(Objects::nonNull),
            passwords.files().stream())
        .toList();
  }
}
