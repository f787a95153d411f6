// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.quorate.text.FileErrors;
import io.quorate.text.Printable;
import io.quorate.transport.netty.connection.FrameHandler;
import io.quorate.transport.netty.settings.Passwords;
import io.quorate.transport.netty.tls.MissingInputException.Input;
import io.quorate.transport.netty.tls.TrustSettings.Purpose;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.NoSuchAlgorithmException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The certificates and keys in a file: PEM, DER, PKCS#7 or a key store. The content decides, not
 * the name. Every exception names the file and the reason, and never a password.
 */
final class TlsFile {
  private static final int MAX_BYTES = 1 << 20;
  private static final int MAX_NAMED_BLOCKS = 10;
  private static final Pattern ENCRYPTION =
      Pattern.compile("DEK-Info:\\s*([\\w-]+),\\s*(\\p{XDigit}+)");

  private final Path path;
  private final List<String> passwords;

  /** The certificates, without the chains of the keys in a key store. */
  private final List<X509Certificate> certificates = new ArrayList<>();

  /** The purposes of those certificates that come with trust settings. */
  private final Map<X509Certificate, Set<Purpose>> purposes = new HashMap<>();

  private final List<X509Certificate> chains = new ArrayList<>();
  private final List<StoredKey> keys = new ArrayList<>();

  /** What the file contains, for the message that something is missing. */
  private final List<String> found = new ArrayList<>();

  private final List<String> warnings = new ArrayList<>();

  /** A key that is decrypted only if somebody needs it. */
  private interface StoredKey {
    /** Returns the encoded key, or null if no password fits. */
    byte @Nullable [] open() throws GeneralSecurityException, IOException;
  }

  private interface Decryption {
    byte[] with(String password) throws GeneralSecurityException, IOException;
  }

  /** Reads a file, with the result of {@link #passwords}. */
  TlsFile(Path path, List<String> passwords) throws IOException {
    this.path = path;
    this.passwords = passwords;
    byte[] bytes = read(path);
    String storeType = KeyStores.typeOf(bytes);
    try {
      List<PemBlocks.Block> blocks = storeType == null ? PemBlocks.in(bytes) : List.of();
      if (storeType != null) {
        readStore(storeType, bytes);
      } else if (!blocks.isEmpty()) {
        readPem(blocks);
      } else if (bytes.length > 1
          && bytes[0] == Der.SEQUENCE
          && (bytes[1] < 0 || PrivateKeys.isKey(bytes))) {
        readDer(bytes);
      } else {
        found.add(bytes.length == 0 ? "it is empty" : "it is neither PEM nor DER nor a key store");
      }
    } catch (CertificateException e) {
      throw new IOException(path + " contains a damaged certificate: " + e.getMessage(), e);
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw damaged(e);
    }
  }

  /** Returns the passwords to try. The last one is empty, which some key stores have. */
  static List<String> passwords(Passwords source) throws IOException {
    List<String> all = new ArrayList<>(source.given());
    for (Path file : source.files()) {
      byte[] bytes = read(file);
      boolean isUtf16 = bytes.length > 0 && (bytes[0] == (byte) 0xFE || bytes[0] == (byte) 0xFF);
      String text = new String(bytes, isUtf16 ? UTF_16 : UTF_8).replace("\uFEFF", "");
      text.lines().forEach(line -> all.addAll(List.of(line, line.strip())));
    }
    all.add("");
    return all.stream().distinct().toList();
  }

  private static byte[] read(Path file) throws IOException {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(MAX_BYTES + 1);
    } catch (NoSuchFileException e) {
      throw new IOException("there is no file " + file, e);
    } catch (IOException e) {
      throw FileErrors.explain(file, e);
    }
    if (bytes.length > MAX_BYTES) {
      throw new IOException(file + " is larger than 1 MiB, so it cannot be a file for TLS");
    }
    return bytes;
  }

  private void readStore(String type, byte[] bytes) throws GeneralSecurityException, IOException {
    KeyStore store;
    try {
      store = KeyStores.open(type, bytes, passwords);
    } catch (IOException e) {
      throw damaged(e);
    }
    if (store == null) {
      boolean isAscii = String.join("", passwords).chars().allMatch(c -> c < 0x80);
      throw locked(
          "the key store ",
          (isAscii ? "" : " (Java 17 needs one in ASCII for PKCS#12)")
              + ", or the store was altered");
    }
    found.add("Java sees no such entry in this key store, so import one with keytool");
    for (String alias : Collections.list(store.aliases())) {
      Certificate[] chain = store.getCertificateChain(alias);
      if (chain != null) {
        List.of(chain).forEach(certificate -> chains.add((X509Certificate) certificate));
        keys.add(() -> {
          Key key = KeyStores.key(store, alias, passwords);
          return key == null ? null : key.getEncoded();
        });
      } else if (store.getCertificate(alias) instanceof X509Certificate trusted) {
        certificates.add(trusted);
      }
    }
  }

  private void readPem(List<PemBlocks.Block> blocks) throws CertificateException {
    for (PemBlocks.Block block : blocks) {
      if (block.isCommentedOut()) {
        found.add("a PEM block " + block.type()
            + " is commented out, or has other text before its BEGIN");
      } else {
        found.add("it has the PEM block " + block.type());
        readBlock(block.type(), block.body());
      }
    }
    boolean hasKey = !keys.isEmpty();
    boolean hasCertificate = !certificates.isEmpty();
    List<PemBlocks.Block> used = new ArrayList<>();
    List<PemBlocks.Block> skipped = new ArrayList<>();
    for (PemBlocks.Block block : blocks) {
      if (block.isCommentedOut()) {
        boolean hasOther = block.type().endsWith("KEY") ? hasKey : hasCertificate;
        (!hasOther && readNevertheless(block) ? used : skipped).add(block);
      }
    }
    warn(
        skipped,
        "Quorate skips PEM blocks that are commented out, or have other text before their BEGIN",
        "Delete them, or let BEGIN start its line");
    warn(
        used,
        "Quorate uses PEM blocks with other text before their BEGIN, because the file has no"
            + " other of their kind",
        "Let BEGIN start its line");
  }

  /**
   * Reads a block with other text before its marker, and returns whether it has added something. If
   * the file would be useless without the block, that text is a label and not a comment.
   */
  private boolean readNevertheless(PemBlocks.Block block) {
    int before = keys.size() + certificates.size();
    try {
      if (!block.body().isEmpty()) {
        readBlock(block.type(), block.body());
      }
    } catch (CertificateException | IllegalArgumentException e) {
      // The block stays skipped, because the caller may need only the other kind.
    }
    return keys.size() + certificates.size() > before;
  }

  private void warn(List<PemBlocks.Block> blocks, String fact, String advice) {
    if (!blocks.isEmpty()) {
      String names = blocks.stream()
          .limit(MAX_NAMED_BLOCKS)
          .map(block -> Printable.of(block.type()) + " in line " + block.line())
          .collect(joining(", "));
      int more = blocks.size() - MAX_NAMED_BLOCKS;
      warnings.add(path + ": " + fact + ": " + names + (more > 0 ? " and " + more + " more" : "")
          + ". " + advice);
    }
  }

  /** Returns the sentences about blocks that may not count as their author expects. */
  List<String> warnings() {
    return warnings;
  }

  private void readBlock(String type, String body) throws CertificateException {
    Matcher header = ENCRYPTION.matcher(body);
    boolean isEncrypted = header.find();
    byte[] content = Base64.getMimeDecoder().decode(body.substring(isEncrypted ? header.end() : 0));
    switch (type) {
      case "CERTIFICATE", "X509 CERTIFICATE", "PKCS7" -> certificates.addAll(parse(content));
      case "TRUSTED CERTIFICATE" -> {
        for (X509Certificate certificate : parse(Der.of(content).encoded())) {
          certificates.add(certificate);
          purposes.put(certificate, TrustSettings.purposesOf(content));
        }
      }
      case "ENCRYPTED PRIVATE KEY" -> addKey(password -> KeyDecryption.pkcs8(content, password));
      case "PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY" -> {
        if (isEncrypted) {
          addKey(password ->
              KeyDecryption.traditional(header.group(1), header.group(2), content, password));
        } else {
          keys.add(() -> content);
        }
      }
      default -> {}
    }
  }

  private void readDer(byte[] bytes) throws CertificateException {
    if (PrivateKeys.isKey(bytes)) {
      found.add("it is a key in DER");
      keys.add(() -> bytes);
    } else if (bytes[1] != (byte) 0x80 && Der.of(bytes).child(1).type() == Der.OCTET_STRING) {
      found.add("it is an encrypted key in DER");
      addKey(password -> KeyDecryption.pkcs8(bytes, password));
    } else {
      found.add("it has certificates in DER");
      certificates.addAll(parse(bytes));
    }
  }

  private static List<X509Certificate> parse(byte[] encoded) throws CertificateException {
    return CertificateFactory.getInstance("X.509")
        .generateCertificates(new ByteArrayInputStream(encoded))
        .stream()
        .map(X509Certificate.class::cast)
        .toList();
  }

  private void addKey(Decryption decryption) {
    keys.add(() -> {
      for (String password : passwords) {
        try {
          byte[] key = decryption.with(password);
          if (PrivateKeys.isKey(key)) {
            return key;
          }
        } catch (NoSuchAlgorithmException e) {
          throw e;
        } catch (GeneralSecurityException e) {
          // The next password may fit.
        }
      }
      return null;
    });
  }

  /** Returns all certificates. There is at least one. */
  List<X509Certificate> certificates() throws IOException {
    List<X509Certificate> all = new ArrayList<>(chains);
    all.addAll(certificates);
    return require(all, "certificate");
  }

  /**
   * Returns the certificates to trust for all these purposes, without the chains of keys. There is
   * at least one.
   */
  List<X509Certificate> authorities(Set<Purpose> needed) throws IOException {
    if (certificates.isEmpty() && !chains.isEmpty()) {
      throw new MissingInputException(Input.AUTHORITIES, lacks("trusted certificate"));
    }
    require(certificates, "certificate");
    List<X509Certificate> trusted = certificates.stream()
        .filter(one -> purposes.getOrDefault(one, needed).containsAll(needed))
        .toList();
    if (trusted.isEmpty()) {
      throw new IOException("the certificates in " + path + " are not marked as trusted for "
          + String.join(" and ", needed.stream().map(Purpose::toString).toList()));
    }
    return trusted;
  }

  /**
   * The keys of a file.
   *
   * @param opened encoded keys that a password opens; there is at least one
   * @param locked number of the other keys
   */
  record Keys(List<byte[]> opened, int locked) {}

  Keys keys() throws IOException {
    List<byte[]> opened = new ArrayList<>();
    for (StoredKey stored : require(keys, "private key")) {
      try {
        byte[] key = stored.open();
        if (key != null && !PrivateKeys.isKey(key)) {
          throw new IllegalArgumentException("its key is incomplete");
        } else if (key != null) {
          opened.add(key);
        }
      } catch (NoSuchAlgorithmException e) {
        throw new IOException(
            "the encryption of the key in " + path + " is not supported (" + e.getMessage()
                + "): convert it with openssl pkcs8 -topk8 -v2 aes-256-cbc",
            e);
      } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
        throw damaged(e);
      }
    }
    if (opened.isEmpty()) {
      throw locked("the key in ", "");
    }
    return new Keys(opened, keys.size() - opened.size());
  }

  private <T> List<T> require(List<T> items, String what) throws IOException {
    if (items.isEmpty()) {
      throw new IOException(lacks(what));
    }
    return items;
  }

  private String lacks(String what) {
    return path + " contains no " + what + ": "
        + String.join(", and ", found.stream().distinct().toList());
  }

  private IOException locked(String what, String hint) {
    return passwords.equals(KeyStores.NO_PASSWORD)
        ? new MissingInputException(
            Input.PASSWORD, what + path + " is encrypted, and no password is given")
        : new IOException("the password for " + what + path + " is wrong" + hint);
  }

  private IOException damaged(Exception cause) {
    String why = cause instanceof EOFException ? "it is cut off" : FrameHandler.describe(cause);
    return new IOException(path + " is damaged: " + why, cause);
  }
}
