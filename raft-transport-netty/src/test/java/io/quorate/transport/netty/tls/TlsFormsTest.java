// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.spi.ClientRole;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.fixtures.Authority;
import io.quorate.transport.netty.settings.TlsFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PKCS8Generator;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.openssl.jcajce.JceOpenSSLPKCS8EncryptorBuilder;
import org.bouncycastle.openssl.jcajce.JcePEMEncryptorBuilder;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Certificates and keys in the forms in which companies have them. */
@Tag("slow")
class TlsFormsTest {
  static {
    // Netty can use Bouncy Castle, so Maven makes it a module, which the transport does not read.
    for (Module module : ModuleLayer.boot().modules()) {
      if (module.getName().startsWith("org.bouncycastle")) {
        TlsFormsTest.class.getModule().addReads(module);
      }
    }
  }

  private static final NodeId N1 = NodeId.of("n1");
  private static final BouncyCastleProvider OTHER_LIBRARY = new BouncyCastleProvider();

  @TempDir
  private Path directory;

  private TlsFiles files;
  private X509Bundle root;
  private X509Bundle own;

  @BeforeEach
  void issue() throws Exception {
    files = Authority.filesIn(directory);
    root = authority("root", 3650).buildSelfSigned();
    own = server(90).buildIssuedBy(root);
    write(own, own);
  }

  private static CertificateBuilder authority(String name, int days) {
    return Authority.builder(name, days).setIsCertificateAuthority(true);
  }

  private static CertificateBuilder server(int days) {
    return Authority.builder("n1", days).addSanDnsName("N1.Example");
  }

  private void write(X509Bundle key, X509Bundle... certificates) throws IOException {
    Files.writeString(files.key(), key.getPrivateKeyPEM());
    write(files.certificate(), certificates);
    write(files.authorities(), root);
  }

  private static Path write(Path file, X509Bundle... certificates) throws IOException {
    return Files.write(
        file, List.of(certificates).stream().map(X509Bundle::getCertificatePEM).toList());
  }

  private static TlsFiles with(TlsFiles files, String password) {
    return files.with(files.passwords().plus(password.toCharArray()));
  }

  private static void assertFails(TlsFiles files, String... words) {
    assertThatIOException()
        .isThrownBy(() -> TlsContexts.load(files, N1))
        .withMessageContainingAll(words)
        .withMessageNotContaining("secret");
  }

  private @Nullable Finding findingIn(Duration time) throws IOException {
    return CertificateExpiry.find(
        N1, TlsContexts.load(files, N1).monitored(), null, Instant.now().plus(time));
  }

  @ParameterizedTest
  @ValueSource(strings = {"PKCS12", "JKS"})
  @DisplayName("finds the server's key in a store, and follows a new store with a new password")
  void keyStores(String type) throws Exception {
    Path store = store(type, "secret-1", own);
    TlsFiles stores = new TlsFiles(store, store, store);
    assertFails(stores, store + " is encrypted, and no password is given");
    assertFails(with(stores, "secret-0"), "the password for the key", store + " is wrong");
    assertFails(with(stores, "secret-1"), "no password opens 1 of the keys in " + store);
    Path password = Files.writeString(directory.resolve("password"), "\uFEFFsecret-1\r\n");
    TlsFiles complete = with(stores.with(stores.passwords().plusFile(password)), "secret-key");
    TlsCertificates certificates = new TlsCertificates(complete, N1);
    assertThat(complete.toString()).doesNotContain("secret");

    X509Bundle renewed = server(100).buildIssuedBy(root);
    store(type, "secret-twö", renewed);
    Files.writeString(password, "secret-twö");
    certificates.refresh();
    certificates.refresh();
    assertThat(certificates.current().monitored().get(0).certificate())
        .isEqualTo(renewed.getCertificate());
  }

  private Path store(String type, String password, X509Bundle server) throws Exception {
    KeyStore store = KeyStore.getInstance(type);
    store.load(null, null);
    X509Bundle other = Authority.builder("n2", 200).addSanDnsName("n2").buildIssuedBy(root);
    for (X509Bundle one : List.of(other, server)) {
      store.setKeyEntry(
          "key" + store.size(),
          one.getKeyPair().getPrivate(),
          (one == server ? "secret-key" : password).toCharArray(),
          one.getCertificatePath());
    }
    store.setCertificateEntry("root", root.getCertificate());
    Path file = directory.resolve("store");
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, password.toCharArray());
    }
    return file;
  }

  @ParameterizedTest
  @ValueSource(strings = {"aes", "3des", "pkcs12", "AES-256-CBC", "DES-EDE3-CBC"})
  @DisplayName("decrypts keys in PKCS#8 and in the traditional format")
  void encryptedKeys(String cipher) throws Exception {
    StringWriter text = new StringWriter();
    try (JcaPEMWriter out = new JcaPEMWriter(text)) {
      var key = own.getKeyPair().getPrivate();
      if (cipher.endsWith("CBC")) {
        out.writeObject(
            key,
            new JcePEMEncryptorBuilder(cipher)
                .setProvider(OTHER_LIBRARY)
                .build("secret".toCharArray()));
      } else {
        var algorithm = switch (cipher) {
          case "aes" -> PKCS8Generator.AES_256_CBC;
          case "3des" -> PKCS8Generator.DES3_CBC;
          default -> PKCS8Generator.PBE_SHA1_3DES;
        };
        out.writeObject(new JcaPKCS8Generator(
            key,
            new JceOpenSSLPKCS8EncryptorBuilder(algorithm)
                .setProvider(OTHER_LIBRARY)
                .setPassword("secret".toCharArray())
                .build()));
      }
    }
    Files.writeString(files.key(), text.toString());

    assertFails(files, files.key() + " is encrypted, and no password is given");
    assertFails(with(files, "secret2"), files.key() + " is wrong");
    TlsContexts.load(with(with(files, "secret2"), "secret"), N1);
  }

  @Test
  @DisplayName("reads DER and PKCS#7, and refuses UTF-16 and a file that is cut off")
  void encodings() throws Exception {
    Files.write(files.key(), own.getKeyPair().getPrivate().getEncoded());
    Files.write(
        files.certificate(),
        CertificateFactory.getInstance("X.509")
            .generateCertPath(List.of(root.getCertificate(), own.getCertificate()))
            .getEncoded("PKCS7"));
    Files.write(files.authorities(), root.getCertificate().getEncoded());
    TlsContexts.load(files, N1);
    Files.writeString(
        files.authorities(), "# Müller\n" + root.getCertificatePEM(), StandardCharsets.ISO_8859_1);
    TlsContexts.load(files, N1);
    Files.writeString(
        files.authorities(),
        own.getCertificatePEM(),
        StandardCharsets.UTF_16,
        StandardOpenOption.APPEND);
    assertFails(files, files.authorities() + " is not text in UTF-8");
    Files.writeString(
        files.authorities(), root.getCertificatePEM() + own.getCertificatePEM().substring(0, 99));
    assertFails(files, files.authorities() + " is damaged: line", "has no end");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ISO-8859-1", "UTF-16", "UTF-16LE"})
  @DisplayName("a file of passwords in another encoding than UTF-8 is named as the cause")
  void passwordsInAnotherEncoding(Charset charset) throws Exception {
    Path file = Files.write(directory.resolve("password"), "secret-ä".getBytes(charset));
    assertFails(files.with(files.passwords().plusFile(file)), file + " is not text in UTF-8");
  }

  @Test
  @DisplayName("builds the chain from any order, also with an intermediate among the authorities")
  void chains() throws Exception {
    X509Bundle upper = authority("upper", 900).buildIssuedBy(root);
    X509Bundle lower = authority("lower", 900).buildIssuedBy(upper);
    X509Bundle leaf = server(90).buildIssuedBy(lower);
    write(leaf, root, upper, own, lower, leaf, upper);
    TlsContexts.load(files, N1);

    assertThat(Chains.toPresent(
            leaf.getCertificate(),
            List.of(upper.getCertificate()),
            List.of(root.getCertificate(), lower.getCertificate())))
        .containsExactly(leaf.getCertificate(), lower.getCertificate(), upper.getCertificate());
  }

  @Test
  @DisplayName("names the true cause for a certificate that cannot work")
  void causes() throws Exception {
    X509Bundle early = server(9).notBefore(Instant.now().plusSeconds(3600)).buildIssuedBy(root);
    write(early, early);
    assertFails(files, "is not valid yet", "clock");
    X509Bundle nameless = Authority.builder("n1", 9).buildIssuedBy(root);
    write(nameless, nameless);
    assertFails(files, "is for no DNS name", "subjectAltName");
    X509Bundle ofWebServer = server(9).addExtendedKeyUsageServerAuth().buildIssuedBy(root);
    write(ofWebServer, ofWebServer);
    assertFails(files, "needs the extendedKeyUsage clientAuth and serverAuth");
    X509Bundle expired = authority("old", -1).buildIssuedBy(root);
    X509Bundle below = server(9).buildIssuedBy(expired);
    write(below, below, expired);
    assertFails(files, "the authority CN=old in " + files.certificate() + " expired at");
  }

  @Test
  @DisplayName("a handshake finds a key that TLS refuses, although its chain is trusted")
  void triesHandshake() throws Exception {
    var generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(512);
    var weak = generator.generateKeyPair();
    X509Bundle client = Authority.builder("shop", 9)
        .addSanUriName("quorate:client")
        .publicKey(weak.getPublic())
        .buildIssuedBy(root);
    write(files.certificate(), client);
    Files.write(files.key(), weak.getPrivate().getEncoded());

    assertThatIOException()
        .isThrownBy(() -> TlsContexts.load(files, null))
        .withMessageContainingAll("RSA with 512 bits", "a handshake with the JDK's TLS fails");
  }

  @ParameterizedTest
  @CsvSource({"4, 36", "40, 168", "98, 240", "2998, 2160"})
  @DisplayName("the time of the warning grows with the validity")
  void warnsInTime(int days, int warningHours) throws Exception {
    X509Bundle leaf = server(days).buildIssuedBy(root);
    write(leaf, leaf);
    Duration begin = Duration.ofDays(days).minusHours(warningHours);
    assertThat(findingIn(begin.minusHours(1))).isNull();
    assertThat(findingIn(begin.plusHours(1))).isNotNull();
  }

  @Test
  @DisplayName("warns of an intermediate and of the root, but not of an unrelated authority")
  void warnsOfAuthorities() throws Exception {
    write(files.authorities(), authority("unrelated", -1).buildSelfSigned(), root);
    assertThat(findingIn(Duration.ZERO)).isNull();

    X509Bundle middle = authority("middle", 5).buildIssuedBy(root);
    X509Bundle leaf = server(90).buildIssuedBy(middle);
    write(leaf, leaf, middle);
    assertThat(findingIn(Duration.ZERO))
        .asString()
        .contains("CN=middle of n1 expires in 4 days", files.certificate().toString());

    root = authority("root", 1).buildSelfSigned();
    leaf = server(90).buildIssuedBy(root);
    write(leaf, leaf);
    assertThat(findingIn(Duration.ZERO))
        .asString()
        .contains("CN=root of n1 expires in 23 h", files.authorities().toString());
  }

  @Test
  @DisplayName("the clients' authority gives no other role, even below the servers' root")
  void clientsBelowSameRoot() throws Exception {
    X509Bundle clients = authority("clients", 900).buildIssuedBy(root);
    X509Bundle forged = server(90).buildIssuedBy(clients);
    Path file = write(directory.resolve("clients.crt"), clients);
    TlsFiles both = files.withClientAuthorities(file);
    Trust trust = TlsContexts.load(both, N1).trust();

    assertThat(trust.givesAllRoles(forged.getCertificatePathList(), true)).isFalse();
    assertThat(trust.givesAllRoles(forged.getCertificatePathList(), false)).isFalse();
    assertThat(trust.givesAllRoles(own.getCertificatePathList(), true)).isTrue();
    write(files.authorities(), root, clients);
    assertFails(both, "CN=clients", "is also in " + files.authorities());
    write(forged, forged, clients);
    assertFails(both, "cannot make a server");
  }

  private TlsFiles withClients(X509Bundle... authorities) throws IOException {
    return files.withClientAuthorities(write(directory.resolve("clients.crt"), authorities));
  }

  @Test
  @DisplayName("the clients' root must not be among the authorities, whatever stands beside it")
  void clientsRootInBothFiles() throws Exception {
    X509Bundle clients = authority("clients", 900).buildSelfSigned();
    X509Bundle issuing = authority("issuing", 900).buildIssuedBy(clients);
    write(files.authorities(), root, clients);

    assertFails(withClients(clients, issuing), "CN=clients", "is also in");
    assertFails(withClients(clients, server(9).buildIssuedBy(clients)), "CN=clients", "is also in");
  }

  @Test
  @DisplayName("servers and clients refuse a file for clients that has the servers' authorities")
  void clientsWithTheirChain() throws Exception {
    X509Bundle shared = authority("shared", 900).buildIssuedBy(root);
    X509Bundle clients = authority("clients", 900).buildIssuedBy(shared);
    X509Bundle leaf = server(90).addSanUriName("quorate:client").buildIssuedBy(shared);
    write(leaf, leaf, shared);

    assertThatIOException()
        .isThrownBy(() -> TlsContexts.load(withClients(clients, shared, root), null))
        .withMessageContainingAll("CN=root", "is also in");
    assertFails(withClients(clients, shared, root), "CN=root", "is also in");
    assertFails(withClients(clients, shared), "CN=shared", "cannot make a server");
    Trust ofClient = TlsContexts.load(withClients(clients), null).trust();
    assertThat(ofClient.givesAllRoles(leaf.getCertificatePathList(), false)).isTrue();
  }

  @Test
  @DisplayName("a clients' authority needs no warning after its renewal, and hides no other")
  void warnsOfClientsAuthority() throws Exception {
    X509Bundle expired = authority("clients", -1).buildSelfSigned();
    files = withClients(expired, authority("clients", 900).buildSelfSigned());
    assertThat(findingIn(Duration.ZERO)).isNull();

    files = withClients(expired);
    assertThat(findingIn(Duration.ofDays(89)))
        .asString()
        .contains("The certificate of n1 expires in 23 h", "CN=clients of n1 expired at");
  }

  @Test
  @DisplayName("validates the chain of the other end once for each connection")
  void validatesOnce() throws Exception {
    X509Bundle operator = server(90).addSanUriName("quorate:operator").buildIssuedBy(root);
    write(operator, operator);
    TlsContexts contexts =
        TlsContexts.load(withClients(authority("clients", 900).buildSelfSigned()), N1);
    var server = new EmbeddedChannel(contexts.accepting().newHandler(ByteBufAllocator.DEFAULT));
    var client = new EmbeddedChannel(contexts.connecting().newHandler(ByteBufAllocator.DEFAULT));
    while (!client.outboundMessages().isEmpty()) {
      server.writeInbound(client.outboundMessages().remove());
      while (!server.outboundMessages().isEmpty()) {
        client.writeInbound(server.outboundMessages().remove());
      }
    }
    server.attr(PeerCertificate.TRUST).set(contexts.trust());
    Connection connection = new Connection(server);
    assertThat(PeerCertificate.roleOf(connection)).isEqualTo(ClientRole.OPERATOR);

    // Another validation would fail without the authorities.
    server.attr(PeerCertificate.TRUST).set(null);
    assertThat(PeerCertificate.roleOf(connection)).isEqualTo(ClientRole.OPERATOR);
    server.finishAndReleaseAll();
    client.finishAndReleaseAll();
  }

  @Test
  @DisplayName("a trust store that no given password fits is refused, because it may be altered")
  void checksTrustStore() throws Exception {
    Path store = store("JKS", "secret-1", own);
    TlsFiles stores = new TlsFiles(files.certificate(), files.key(), store);
    TlsContexts.load(stores, N1);
    TlsContexts.load(with(stores, "secret-1"), N1);
    assertFails(with(stores, "secret-0"), store + " is wrong");

    byte[] altered = Files.readAllBytes(store);
    altered[altered.length - 1] ^= 1;
    Files.write(store, altered);
    assertFails(with(stores, "secret-1"), store + " is wrong", "altered");
  }

  @Test
  @DisplayName("presents that copy of a cross-signed intermediate which leads to the authorities")
  void crossSigned() throws Exception {
    X509Bundle upper = authority("upper", 900).buildIssuedBy(root);
    X509Bundle middle = authority("middle", 100).buildIssuedBy(upper);
    X509Bundle copy = authority("middle", 900)
        .publicKey(middle.getKeyPair().getPublic())
        .buildIssuedBy(authority("other root", 900).buildSelfSigned());
    X509Bundle leaf = server(90).buildIssuedBy(middle);
    write(leaf, leaf, copy, middle, upper);

    assertThat(TlsContexts.load(files, N1).monitored())
        .anyMatch(one -> one.certificate().equals(middle.getCertificate()));
  }

  @Test
  @DisplayName("a TRUSTED CERTIFICATE is refused, because its settings may forbid the use for TLS")
  void trustedPurposes() throws Exception {
    trustRootFor(KeyPurposeId.id_kp_emailProtection);
    assertFails(files, "has a TRUSTED CERTIFICATE in line 1", "openssl x509");
  }

  private void trustRootFor(KeyPurposeId... purposes) throws Exception {
    ByteArrayOutputStream block = new ByteArrayOutputStream();
    block.writeBytes(root.getCertificate().getEncoded());
    block.writeBytes(new DERSequence(new DERSequence(purposes)).getEncoded());
    Files.writeString(
        files.authorities(),
        "-----BEGIN TRUSTED CERTIFICATE-----\n"
            + Base64.getMimeEncoder().encodeToString(block.toByteArray())
            + "\n-----END TRUSTED CERTIFICATE-----\n");
  }

  @Test
  @DisplayName("tries unusable files again while they are unchanged, in the end every four seconds")
  void retriesRarely() throws Exception {
    TlsCertificates certificates = new TlsCertificates(files, N1);
    TlsContexts first = certificates.current();
    String key = Files.readString(files.key());
    Files.writeString(files.key(), "x".repeat(key.length()));
    FileTime time = FileTime.fromMillis(0);
    Files.setLastModifiedTime(files.key(), time);
    // The files are tried in the seconds 2, 3 and 5, and then in every fourth one.
    for (int second = 1; second <= 101; second++) {
      certificates.refresh();
    }

    // The file becomes usable without a visible change, as after a fault of the disk.
    Files.setLastModifiedTime(Files.writeString(files.key(), key), time);
    int seconds = 0;
    for (; certificates.current().equals(first) && seconds < 100; seconds++) {
      certificates.refresh();
    }
    assertThat(seconds).isEqualTo(4);
  }
}
