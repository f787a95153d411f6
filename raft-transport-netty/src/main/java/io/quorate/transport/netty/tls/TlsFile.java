// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.text.FileErrors;
import io.quorate.text.Printable;
import io.quorate.transport.netty.connection.FrameHandler;
import io.quorate.transport.netty.settings.Passwords;
import io.quorate.transport.netty.tls.MissingInputException.Input;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.NoSuchAlgorithmException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The certificates and keys in a file: PEM, DER, PKCS#7 or a key store. The content decides, not
 * the name. Every exception names the file and the reason, and never a password.
 */
final class TlsFile {
  private static final int MAX_BYTES = 1 << 20;
  private static final String NOT_UTF_8 = " is not text in UTF-8: save it in that encoding";
  private static final Pattern ENCRYPTION =
      Pattern.compile("DEK-Info:\\s*([\\w-]+),\\s*(\\p{XDigit}+)");

  private final Path path;
  private final List<String> passwords;

  /** The certificates, without the chains of the keys in a key store. */
  private final List<X509Certificate> certificates = new ArrayList<>();

  private final List<X509Certificate> chains = new ArrayList<>();

  /** The keys, which are decrypted only if somebody needs them. */
  private final List<StoredKey> keys = new ArrayList<>();

  /** What the file contains, for the message that something is missing. */
  private final List<String> found = new ArrayList<>();

  private final List<String> skipped = new ArrayList<>();

  private interface StoredKey {
    byte[] open(String password) throws GeneralSecurityException, IOException;
  }

  /** Reads a file, with the result of {@link #passwords}. */
  TlsFile(Path path, List<String> passwords) throws IOException {
    this.path = path;
    this.passwords = passwords;
    byte[] bytes = read(path);
    try {
      if (!readStore(bytes)) {
        readOther(bytes);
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
      String text = new String(read(file), UTF_8).replace("\uFEFF", "");
      if (text.contains("\0") || text.contains("\uFFFD")) {
        throw new IOException(file + NOT_UTF_8);
      }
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

  /** Returns whether the file is a key store. */
  private boolean readStore(byte[] bytes) throws GeneralSecurityException, IOException {
    KeyStore store;
    try {
      store = KeyStores.open(bytes, passwords);
    } catch (IOException _) {
      return false;
    }
    if (store == null) {
      throw locked("the key store ", ", or the store was altered");
    }
    found.add("Java sees no such entry in this key store, so import one with keytool");
    for (String alias : Collections.list(store.aliases())) {
      Certificate[] chain = store.getCertificateChain(alias);
      if (chain != null) {
        List.of(chain).forEach(certificate -> chains.add((X509Certificate) certificate));
        keys.add(password -> store.getKey(alias, password.toCharArray()).getEncoded());
      } else if (store.getCertificate(alias) instanceof X509Certificate trusted) {
        certificates.add(trusted);
      }
    }
    return true;
  }

  private void readOther(byte[] bytes) throws CertificateException, IOException {
    String text = new String(bytes, UTF_8);
    // A block in UTF-16 must not go unnoticed, as after PowerShell has appended it to a file.
    if (text.replace("\0", "").contains("-----BEGIN")) {
      if (text.contains("\0")) {
        throw new IOException(path + NOT_UTF_8);
      }
      for (PemBlocks.Block block : PemBlocks.in(text)) {
        readBlock(block);
      }
    } else if (PrivateKeys.isKey(bytes)) {
      found.add("it is a key in DER");
      keys.add(password -> bytes);
    } else if (bytes.length < 2 || bytes[0] != Der.SEQUENCE || bytes[1] >= 0) {
      found.add(
          bytes.length == 0
              ? "it is empty"
              : "it is neither PEM nor DER nor an intact key store of the type PKCS#12 or JKS");
    } else if (bytes[1] != (byte) 0x80 && Der.of(bytes).child(1).type() == Der.OCTET_STRING) {
      found.add("it is an encrypted key in DER");
      keys.add(password -> KeyDecryption.pkcs8(bytes, password));
    } else {
      found.add("it has certificates in DER");
      addCertificates(bytes);
    }
  }

  private void readBlock(PemBlocks.Block block) throws CertificateException, IOException {
    if (block.isCommentedOut()) {
      found.add(
          "a PEM block " + block.type() + " is commented out, or has other text before its BEGIN");
      skipped.add(block.type() + " in line " + block.line());
      return;
    }
    found.add("it has the PEM block " + block.type());
    Matcher header = ENCRYPTION.matcher(block.body());
    boolean isEncrypted = header.find();
    byte[] content =
        Base64.getMimeDecoder().decode(block.body().substring(isEncrypted ? header.end() : 0));
    switch (block.type()) {
      case "CERTIFICATE", "X509 CERTIFICATE", "PKCS7" -> addCertificates(content);
      case "TRUSTED CERTIFICATE" ->
        throw new IOException(
            path + " has a TRUSTED CERTIFICATE in line " + block.line()
                + ", whose trust settings Java cannot read: delete it, or convert it with openssl x509");
      case "ENCRYPTED PRIVATE KEY" -> keys.add(password -> KeyDecryption.pkcs8(content, password));
      case "PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY" -> {
        if (!isEncrypted && !PrivateKeys.isKey(content)) {
          throw new IllegalArgumentException("its key is incomplete");
        }
        keys.add(password -> isEncrypted
            ? KeyDecryption.traditional(header.group(1), header.group(2), content, password)
            : content);
      }
      default -> {}
    }
  }

  private void addCertificates(byte[] encoded) throws CertificateException {
    CertificateFactory.getInstance("X.509")
        .generateCertificates(new ByteArrayInputStream(encoded))
        .forEach(certificate -> certificates.add((X509Certificate) certificate));
  }

  /** Returns the sentence about the blocks that are commented out, if there are any. */
  Optional<String> warning() {
    return skipped.isEmpty()
        ? Optional.empty()
        : Optional.of(path
            + ": Quorate skips PEM blocks that are commented out, or have other text before their BEGIN: "
            + Printable.of(String.join(", ", skipped))
            + ". Delete them, or let BEGIN start its line");
  }

  /** Returns all certificates. There is at least one. */
  List<X509Certificate> certificates() throws IOException {
    List<X509Certificate> all = new ArrayList<>(chains);
    all.addAll(certificates);
    return require(all, "certificate");
  }

  /** Returns the certificates to trust, without the chains of keys. There is at least one. */
  List<X509Certificate> authorities() throws IOException {
    if (certificates.isEmpty() && !chains.isEmpty()) {
      throw new MissingInputException(Input.AUTHORITIES, lacks("trusted certificate"));
    }
    return require(certificates, "certificate");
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
      open(stored).ifPresent(opened::add);
    }
    if (opened.isEmpty()) {
      throw locked("the key in ", "");
    }
    return new Keys(opened, keys.size() - opened.size());
  }

  /** Returns the encoded key, unless no password fits. */
  private Optional<byte[]> open(StoredKey stored) throws IOException {
    for (String password : passwords) {
      try {
        byte[] key = stored.open(password);
        if (PrivateKeys.isKey(key)) {
          return Optional.of(key);
        }
      } catch (NoSuchAlgorithmException e) {
        throw new IOException(
            "the encryption of the key in " + path + " is not supported (" + e.getMessage()
                + "): convert it with openssl pkcs8 -topk8 -v2 aes-256-cbc",
            e);
      } catch (GeneralSecurityException _) {
        // The next password may fit.
      } catch (IOException | IllegalArgumentException e) {
        throw damaged(e);
      }
    }
    return Optional.empty();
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
    return new IOException(path + " is damaged: " + FrameHandler.describe(cause), cause);
  }
}
