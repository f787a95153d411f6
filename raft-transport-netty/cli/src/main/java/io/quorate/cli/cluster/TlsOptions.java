// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import io.quorate.cli.console.ArgumentConverters;
import io.quorate.cli.console.UsageException;
import io.quorate.text.UserInput;
import io.quorate.transport.netty.Tls;
import io.quorate.transport.netty.tls.MissingInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The operator's certificate. No option takes a password, because other users can see arguments.
 */
public final class TlsOptions {
  @Option(
      names = "--tls",
      paramLabel = "PATH",
      defaultValue = "${env:QUORATE_TLS}",
      description = "Use mutual TLS with a key store, or with the files tls.crt, tls.key and ca.crt"
          + " in a directory. Default: the environment variable QUORATE_TLS.")
  private @Nullable String identity;

  @Option(
      names = "--tls-ca",
      paramLabel = "FILE",
      defaultValue = "${env:QUORATE_TLS_CA}",
      description = "Trust store or certificates of the CAs. Default: the environment variable"
          + " QUORATE_TLS_CA, or else ca.crt or the key store.")
  private @Nullable String authorities;

  @Option(
      names = "--tls-client-ca",
      paramLabel = "FILE",
      defaultValue = "${env:QUORATE_TLS_CLIENT_CA}",
      description = "CAs for clients only, whose certificates make no server."
          + " Default: the environment variable QUORATE_TLS_CLIENT_CA.")
  private @Nullable String clientAuthorities;

  @Option(
      names = "--tls-password-file",
      paramLabel = "FILE",
      defaultValue = "${env:QUORATE_TLS_PASSWORD_FILE}",
      description = "File with the passwords of the stores and the key, one in each line. Default:"
          + " the environment variable QUORATE_TLS_PASSWORD_FILE. The password in"
          + " QUORATE_TLS_PASSWORD is tried too.")
  private @Nullable String passwordFile;

  @Option(
      names = "--allow-plain",
      description = "With --tls: also connect to servers that do not use TLS yet.")
  private boolean allowPlain;

  /** Returns the settings, or null for connections without TLS. */
  @Nullable
  Tls tls() {
    Path own = path("--tls", identity);
    Path trusted = path("--tls-ca", authorities);
    Path ofClients = path("--tls-client-ca", clientAuthorities);
    Path passwords = path("--tls-password-file", passwordFile);
    if (own == null) {
      if (identity != null) {
        throw new UsageException(
            "--tls or QUORATE_TLS is empty: give a path, or unset it to connect without TLS");
      }
      if (trusted != null || ofClients != null || passwords != null) {
        throw new UsageException(
            "--tls-ca, --tls-client-ca and --tls-password-file need --tls or QUORATE_TLS");
      }
      return null;
    }
    Tls tls;
    if (Files.isRegularFile(own)) {
      tls = Tls.keyStore(own, trusted == null ? own : trusted);
    } else if (Files.notExists(own)) {
      throw new UsageException("--tls: " + own + " does not exist");
    } else {
      tls = trusted == null
          ? Tls.mutual(own)
          : Tls.mutual(own.resolve("tls.crt"), own.resolve("tls.key"), trusted);
    }
    String password = System.getenv("QUORATE_TLS_PASSWORD");
    if (password != null) {
      tls = tls.password(password.replaceFirst("[\r\n]+$", "").toCharArray());
    }
    tls = passwords == null ? tls : tls.passwordFile(passwords);
    tls = ofClients == null ? tls : tls.clientAuthorities(ofClients);
    return allowPlain ? tls.allowPlain() : tls;
  }

  /** Returns a sentence with the option that helps after a failure, or an empty text. */
  public static String adviceAfter(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof MissingInputException missing) {
        return switch (missing.input()) {
          case AUTHORITIES -> ". Name the certificates of the CAs with --tls-ca";
          case PASSWORD -> ". Set QUORATE_TLS_PASSWORD, or add --tls-password-file";
        };
      }
    }
    return "";
  }

  /** Returns null also for an empty text, by which a script switches a variable off. */
  private static @Nullable Path path(String option, @Nullable String typed) {
    String text = typed == null ? "" : UserInput.strip(typed);
    return text.isEmpty()
        ? null
        : ArgumentConverters.checked(option, () -> ArgumentConverters.existingPath(text));
  }
}
