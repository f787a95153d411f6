// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Collections;
import java.util.Map;
import java.util.UUID;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;

/**
 * The copy of an SSL bundle in a key store, because the transport reads and reloads only files. The
 * password of the copy exists only in memory, so a file that a crash leaves behind is useless.
 */
final class BundleFile {
  private final String name;
  private final TemporaryDirectory directory;
  private final Path file;
  private final String password = UUID.randomUUID().toString();

  private BundleFile(String name, TemporaryDirectory directory) throws IOException {
    this.name = name;
    this.directory = directory;
    this.file =
        directory.path().resolve("copy-of-ssl-bundle-" + name.replaceAll("\\W", "-") + ".p12");
  }

  /** Keeps a copy of a bundle up to date, and returns the settings with which a server uses it. */
  static Map<String, String> follow(SslBundles bundles, String name, TemporaryDirectory directory)
      throws IOException {
    BundleFile copy = new BundleFile(name, directory);
    copy.write(bundles.getBundle(name));
    bundles.addBundleUpdateHandler(name, copy::write);
    directory.keep(copy.file, () -> copy.writePresent(bundles));
    return settings(copy.file.toString(), copy.password);
  }

  /**
   * Returns settings that stand for those of {@link #follow}, so that the others can be checked.
   */
  static Map<String, String> placeholders() {
    return settings("copy-of-ssl-bundle.p12", "none");
  }

  private static Map<String, String> settings(String file, String password) {
    return Map.of(
        "transport.tls.keyStore", file,
        "transport.tls.trustStore", file,
        "transport.tls.password", password);
  }

  /** Holds the lock while it asks, so that it cannot overwrite a newer bundle. */
  private synchronized void writePresent(SslBundles bundles) {
    write(bundles.getBundle(name));
  }

  private synchronized void write(SslBundle bundle) {
    KeyStore keys = bundle.getStores().getKeyStore();
    KeyStore trusted = bundle.getStores().getTrustStore();
    if (keys == null || trusted == null) {
      throw new SetupException(
          "The SSL bundle " + name + " has no " + (keys == null ? "keystore." : "truststore."),
          "Add it, because Quorate uses mutual TLS, and does not trust the CAs of the JDK.");
    }
    try {
      KeyStore copy = KeyStore.getInstance("PKCS12");
      copy.load(null, null);
      copyKeys(bundle, keys, copy);
      for (String alias : Collections.list(trusted.aliases())) {
        if (trusted.isCertificateEntry(alias)) {
          copy.setCertificateEntry("trusted " + alias, trusted.getCertificate(alias));
        }
      }
      synchronized (directory) { // Its close must find all files.
        Path next = directory.path().resolve(file.getFileName() + ".new");
        try (OutputStream out = Files.newOutputStream(next)) {
          copy.store(out, password.toCharArray());
        }
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (GeneralSecurityException e) {
      throw new SetupException(
          "The SSL bundle " + name + " cannot be copied: " + e + ".",
          "Check the password of its key, and that the key can be exported.");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void copyKeys(SslBundle bundle, KeyStore from, KeyStore to)
      throws GeneralSecurityException {
    bundle.getKey().assertContainsAlias(from);
    String chosen = bundle.getKey().getAlias();
    String secret = bundle.getKey().getPassword() != null
        ? bundle.getKey().getPassword()
        : bundle.getStores().getKeyStorePassword();
    for (String alias : Collections.list(from.aliases())) {
      if (from.getCertificateChain(alias) != null
          && (chosen == null || chosen.isEmpty() || chosen.equalsIgnoreCase(alias))) {
        to.setKeyEntry(
            "key " + alias,
            from.getKey(alias, secret == null ? null : secret.toCharArray()),
            password.toCharArray(),
            from.getCertificateChain(alias));
      }
    }
  }
}
