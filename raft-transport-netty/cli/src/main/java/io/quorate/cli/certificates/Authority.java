// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * A certificate authority in a key store that has no other key. The JDK's {@code keytool} makes
 * every key and signature, because the JDK has no API for certificates.
 */
record Authority(Path file, KeyStore store) {
  private static final String ALIAS = "ca";

  /** The format needs a password, but only the file's mode protects the key. */
  private static final String PASSWORD = "unprotected";

  /** Creates an authority for twenty years, in a file that must not exist. */
  static void create(Path file) throws IOException, GeneralSecurityException, InterruptedException {
    KeyStore empty = KeyStore.getInstance("PKCS12");
    empty.load(null, null);
    Path draft = draftOf(empty, file);
    try {
      // Java tells the authorities of a rotation apart by their names.
      String name = "Quorate authority " + UUID.randomUUID();
      generate(draft, ALIAS, name, 7305, "-ext", "bc:c", "-ext", "ku:c=keyCertSign");
      Files.copy(draft, file);
    } finally {
      Files.delete(draft);
    }
  }

  static Authority read(Path file) throws IOException {
    try {
      KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
      if (!store.isKeyEntry(ALIAS)) {
        throw new IOException("it lacks the key");
      }
      return new Authority(file, store);
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      throw new IOException("cannot read the authority " + file + ": " + e.getMessage(), e);
    }
  }

  X509Certificate certificate() throws GeneralSecurityException {
    return (X509Certificate) store.getCertificate(ALIAS);
  }

  /** Returns the number of whole days until the authority expires. */
  long daysLeft() throws GeneralSecurityException {
    return ChronoUnit.DAYS.between(Instant.now(), certificate().getNotAfter().toInstant());
  }

  /** Returns the number of days for which a certificate was issued, without its early first day. */
  static int daysOf(X509Certificate issued) {
    long days = ChronoUnit.DAYS.between(
        issued.getNotBefore().toInstant(), issued.getNotAfter().toInstant());
    return Math.clamp(days - 1, 1, Integer.MAX_VALUE);
  }

  /**
   * Returns a new key, with a certificate for this subject alternative name. It ends before the
   * authority does.
   */
  PrivateKeyEntry issue(String owner, String name, int days)
      throws IOException, GeneralSecurityException, InterruptedException {
    Path draft = draftOf(store, file);
    try {
      generate(
          draft,
          "owner",
          owner,
          Math.clamp(daysLeft(), 1, days),
          "-signer",
          ALIAS,
          "-ext",
          "san=" + name);
      return (PrivateKeyEntry) read(draft)
          .store
          .getEntry("owner", new KeyStore.PasswordProtection(PASSWORD.toCharArray()));
    } finally {
      Files.delete(draft);
    }
  }

  /**
   * Returns a copy that only this user can read. It lies beside the key, because a kill leaves it.
   */
  private static Path draftOf(KeyStore store, Path key)
      throws IOException, GeneralSecurityException {
    Path draft = Files.createTempFile(
        key.toAbsolutePath().resolveSibling(""), key.getFileName() + ".", ".part");
    draft.toFile().deleteOnExit();
    try (OutputStream out = Files.newOutputStream(draft)) {
      store.store(out, PASSWORD.toCharArray());
    }
    return draft;
  }

  private static void generate(Path store, String alias, String subject, int days, String... more)
      throws IOException, InterruptedException {
    Path keytool = Path.of(System.getProperty("java.home"), "bin", "keytool");
    List<String> command = new ArrayList<>(List.of("" + keytool, "-J-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1"));
    command.addAll(List.of("-keystore", "" + store, "-storepass", PASSWORD, "-alias", alias));
    // The certificate begins a day earlier, for machines whose clocks are late.
    command.addAll(List.of("-startdate", "-1d", "-validity", "" + (days + 1)));
    command.addAll(List.of("-dname", "CN=" + subject));
    command.addAll(List.of(more));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException("keytool has failed: " + output.strip());
    }
  }
}
