// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;

/**
 * Decodes private keys. Java reads only the format PKCS#8. By default, cert-manager writes older
 * formats, which differ between RSA and EC. PKCS#8 contains the same bytes, preceded by the name of
 * the algorithm.
 */
final class PrivateKeys {
  private static final int INTEGER = 0x02;
  private static final int OCTET_STRING = 0x04;
  private static final int SEQUENCE = 0x30;

  private PrivateKeys() {}

  /**
   * Returns the private key.
   *
   * @param type type of the content, as the PEM file names it
   * @throws GeneralSecurityException if the private key does not belong to the public key
   */
  static PrivateKey of(String type, byte[] content, PublicKey publicKey)
      throws GeneralSecurityException {
    byte[] pkcs8 = type.equals("PRIVATE KEY")
        ? content
        : element(
            SEQUENCE,
            element(INTEGER, new byte[1]),
            algorithmOf(publicKey),
            element(OCTET_STRING, content));
    PrivateKey key = KeyFactory.getInstance(publicKey.getAlgorithm())
        .generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
    Signature signature = Signature.getInstance(
        switch (publicKey.getAlgorithm()) {
          case "RSA" -> "SHA256withRSA";
          case "EC" -> "SHA256withECDSA";
          default -> publicKey.getAlgorithm();
        });
    signature.initSign(key);
    signature.update(content);
    byte[] signed = signature.sign();
    signature.initVerify(publicKey);
    signature.update(content);
    if (!signature.verify(signed)) {
      throw new InvalidKeyException("the private key does not belong to the public key");
    }
    return key;
  }

  /** Returns the encoded name of the algorithm. The encoding of every public key starts with it. */
  private static byte[] algorithmOf(PublicKey key) {
    ByteBuffer encoded = ByteBuffer.wrap(key.getEncoded());
    enter(encoded);
    int start = encoded.position();
    int length = enter(encoded);
    return Arrays.copyOfRange(encoded.array(), start, encoded.position() + length);
  }

  /** Moves to the content of an element, and returns the length of the content. */
  private static int enter(ByteBuffer encoded) {
    encoded.get(); // Skip the type.
    int first = Byte.toUnsignedInt(encoded.get());
    if (first < 0x80) {
      return first;
    }
    int length = 0;
    for (int i = 0x80; i < first; i++) {
      length = length << 8 | Byte.toUnsignedInt(encoded.get());
    }
    return length;
  }

  private static byte[] element(int type, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(type);
    if (length >= 0x100) {
      out.write(0x82);
      out.write(length >> 8);
    } else if (length >= 0x80) {
      out.write(0x81);
    }
    out.write(length);
    for (byte[] part : parts) {
      out.writeBytes(part);
    }
    return out.toByteArray();
  }
}
