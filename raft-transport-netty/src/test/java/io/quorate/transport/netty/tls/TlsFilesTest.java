// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.quorate.Codec;
import io.quorate.model.NodeId;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.Tls;
import io.quorate.transport.netty.fixtures.Authority;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.settings.TlsFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class TlsFilesTest {
  private static final NodeId N1 = NodeId.of("n1");

  @TempDir
  private Path directory;

  private Authority authority;
  private TlsFiles files;

  @BeforeEach
  void issue() throws Exception {
    authority = new Authority();
    authority.issue(directory, "n1.example");
    files = Authority.filesIn(directory);
  }

  @Test
  @DisplayName("names a file that is missing or has other content")
  void namesFileWithoutContent() throws Exception {
    Path certificate = files.certificate();
    Path key = files.key();
    assertFails(
        N1,
        new TlsFiles(key, key, certificate),
        key + " contains no certificate: it has the PEM block PRIVATE KEY");
    assertFails(
        N1,
        new TlsFiles(certificate, certificate, certificate),
        certificate + " contains no private");
    assertFails(
        N1,
        new TlsFiles(certificate, key, key),
        key + " contains no certificate: it has the PEM block PRIVATE KEY");
    Files.writeString(
        certificate, "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n");
    assertFails(N1, files, certificate + " contains a damaged certificate");
    Files.delete(certificate);
    assertFails(N1, files, "there is no file " + certificate);
  }

  @Test
  @DisplayName("warns about a skipped block beside other certificates, once for each file")
  void warnsAboutSkippedBlocks() throws Exception {
    String ca = Files.readString(files.authorities()).strip().replace("\r", "") + "\n";
    long lines = ca.lines().count();
    Files.writeString(files.authorities(), ca + ca.replaceAll("(?m)^", "# ") + "old: " + ca);

    assertThat(warningsOf(files))
        .singleElement()
        .asString()
        .contains(
            files.authorities() + ": Quorate skips PEM blocks",
            "CERTIFICATE in line " + (lines + 1) + ", CERTIFICATE in line " + (2 * lines + 1));
    assertThat(new TlsFile(files.authorities(), List.of("")).certificates()).hasSize(1);
  }

  @Test
  @DisplayName("never uses a block with other text before its BEGIN, even as the only one")
  void refusesTheOnlyBlockBehindALabel() throws Exception {
    assertThat(warningsOf(files)).isEmpty();
    Files.writeString(files.authorities(), "revoked: " + Files.readString(files.authorities()));

    assertFails(N1, files, "has other text before its BEGIN");
  }

  @Test
  @DisplayName("a running server stops trusting a CA that is commented out")
  void reloadsWithoutACommentedAuthority() throws Exception {
    String own = Files.readString(files.authorities()) + "\n";
    new Authority().issue(directory.resolve("old"), "n1");
    String old = Files.readString(directory.resolve("old/ca.crt")) + "\n";
    for (String off : List.of(old.replaceAll("(?m)^", "# "), "/*\n" + old + "*/\n", "off " + old)) {
      Files.writeString(files.authorities(), old + own);
      TlsCertificates certificates = new TlsCertificates(files, N1);
      assertThat(certificates.current().trust().any().getAcceptedIssuers()).hasSize(2);

      Files.writeString(files.authorities(), off + own);
      certificates.refresh();
      certificates.refresh();
      assertThat(certificates.current().trust().any().getAcceptedIssuers()).hasSize(1);
    }
  }

  private static List<String> warningsOf(TlsFiles files) throws IOException {
    List<String> lines = new ArrayList<>();
    TlsContexts.load(files, N1, lines::add);
    return lines;
  }

  @Test
  @DisplayName("logs a skipped block also if the files cannot be used without it")
  void logsSkippedBlockOfUnusableFile() throws Exception {
    Files.writeString(files.authorities(), "# " + Files.readString(files.authorities()));
    List<String> lines = new ArrayList<>();

    SafeLogger.redirect(lines::add, () -> assertFails(N1, files, "contains no certificate"));

    assertThat(lines).singleElement().asString().contains("CERTIFICATE in line 1");
  }

  @Test
  @DisplayName("names files that do not belong together")
  void namesMismatch() throws Exception {
    new Authority().issue(directory.resolve("others"), "n1");
    TlsFiles others = Authority.filesIn(directory.resolve("others"));
    assertFails(
        N1,
        new TlsFiles(files.certificate(), others.key(), files.authorities()),
        "the key in " + others.key() + " does not belong to the certificate");
    assertFails(
        N1,
        new TlsFiles(files.certificate(), files.key(), others.authorities()),
        "the certificate in " + files.certificate() + " does not fit the authorities in "
            + others.authorities() + ": no known authority has issued the certificate");
  }

  @Test
  @DisplayName("names an expired certificate")
  void namesExpired() throws Exception {
    authority.write(directory, authority.certificate(-1, "n1"));
    assertFails(N1, files, "the certificate in " + files.certificate() + " expired at 2");
  }

  @Test
  @DisplayName("names a certificate of another node or role")
  void namesOtherOwner() throws Exception {
    assertFails(
        NodeId.of("n"),
        files,
        "the certificate in " + files.certificate()
            + " is for [n1.example], and this server needs the DNS name n ");
    assertFails(null, files, "clients need the URI name quorate:client or quorate:operator");
    assertThatThrownBy(() -> RaftClient.builder("cluster", Codec.int64(), Codec.int64())
            .servers(FreePorts.next().toString())
            .tls(Tls.mutual(directory))
            .build())
        .isInstanceOf(UncheckedIOException.class)
        .hasMessageContaining("clients need the URI name");
    assertThatThrownBy(() -> NettyTransport.builder("cluster", NodeId.of("n2"))
            .tls(Tls.mutual(directory))
            .build()
            .start(message -> {}))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("this server needs the DNS name n2 ");
  }

  @Test
  @DisplayName("reads the key formats of cert-manager and of older versions of OpenSSL")
  void readsOldKeyFormats() throws Exception {
    X509Bundle elliptic = authority.certificate(-1, "n1");
    assertReadsOldFormat("EC", elliptic);
    X509Bundle rsa = new CertificateBuilder()
        .rsa2048()
        .subject("CN=any")
        .setIsCertificateAuthority(true)
        .buildSelfSigned();
    assertReadsOldFormat("RSA", rsa);
  }

  private void assertReadsOldFormat(String algorithm, X509Bundle certificate) throws Exception {
    PrivateKey key = certificate.getKeyPair().getPrivate();
    Files.writeString(
        files.key(),
        "-----BEGIN " + algorithm + " PRIVATE KEY-----\n"
            + Base64.getMimeEncoder().encodeToString(contentOfPkcs8(key.getEncoded()))
            + "\n-----END " + algorithm + " PRIVATE KEY-----\n");
    byte[] read = new TlsFile(files.key(), List.of("")).keys().opened().get(0);
    assertThat(PrivateKeys.of(read, certificate.getKeyPair().getPublic())).isEqualTo(key);
  }

  /** Returns the content in the old format, which is the last element of the new format. */
  private static byte[] contentOfPkcs8(byte[] encoded) {
    for (int start = 2; start < encoded.length; start++) {
      boolean isLong = encoded[start + 1] == (byte) 0x82;
      int length = isLong
          ? Byte.toUnsignedInt(encoded[start + 2]) << 8 | Byte.toUnsignedInt(encoded[start + 3])
          : encoded[start + 1];
      int content = start + (isLong ? 4 : 2);
      if (encoded[start] == 4 && content + length == encoded.length) {
        return Arrays.copyOfRange(encoded, content, encoded.length);
      }
    }
    throw new IllegalArgumentException("no PKCS#8");
  }

  @Test
  @DisplayName(
      "uses new files after they are complete, and keeps the old certificate if they are invalid")
  void followsFiles() throws Exception {
    TlsCertificates certificates = new TlsCertificates(files, N1);
    TlsContexts first = certificates.current();
    assertThat(certificates.refresh()).isFalse();

    authority.issue(directory, "n2");
    assertThat(certificates.refresh()).as("reads files that may be incomplete").isFalse();
    assertThat(certificates.refresh()).as("reads the files").isTrue();
    assertThat(certificates.current()).isSameAs(first);
    assertThat(certificates.refresh()).as("reports bad files again").isFalse();

    Files.delete(files.key());
    certificates.refresh();
    certificates.refresh();
    assertThat(certificates.current()).isSameAs(first);

    authority.issue(directory, "n1", "quorate:operator");
    certificates.refresh();
    certificates.refresh();
    assertThat(certificates.current()).isNotSameAs(first);
  }

  private static void assertFails(@Nullable NodeId self, TlsFiles files, String reason) {
    assertThatThrownBy(() -> TlsContexts.load(files, self))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(reason);
  }

  @Test
  @DisplayName("a client warns before its certificate expires, then daily and at the expiry")
  void warnsClient() throws Exception {
    authority.write(directory, authority.certificate(88, "quorate:client"));
    TlsCertificates client = new TlsCertificates(files, null);
    Instant end = client.current().monitored().get(0).end();

    assertThat(IntStream.of(-240, -200, -190, -170, -2, -1, 1, 2)
            .filter(hour -> client.logClientWarning(end.plusSeconds(3600L * hour))))
        .containsExactly(-200, -170, -2, 1);
    assertThat(client.clientWarning(end.plusSeconds(1)))
        .startsWith("The certificate of this client expired at " + end);
  }
}
