// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.interfaces.ECKey;
import java.security.interfaces.EdECKey;
import java.security.interfaces.RSAKey;
import java.security.spec.PKCS8EncodedKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Decodes private keys. Java reads only the format PKCS#8. By default, cert-manager writes older
 * formats, which differ between RSA and EC. PKCS#8 contains the same bytes, preceded by the name of
 * the algorithm.
 */
final class PrivateKeys {
  private PrivateKeys() {}

  /** Returns whether these bytes have the shape of an unencrypted key in any of the formats. */
  static boolean isKey(byte[] encoded) {
    try {
      Der key = Der.of(encoded);
      return key.type() == Der.SEQUENCE
          && key.child(0).type() == Der.INTEGER
          && key.children().size() > 1;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /**
   * Returns the private key, or null if it does not belong to the public key.
   *
   * @param encoded bytes for which {@link #isKey} holds
   * @throws GeneralSecurityException if Java cannot sign with a key of this type
   */
  static @Nullable PrivateKey of(byte[] encoded, PublicKey publicKey)
      throws GeneralSecurityException {
    byte[] pkcs8 = Der.of(encoded).child(1).type() == Der.SEQUENCE
        ? encoded
        : Der.encode(
            Der.SEQUENCE,
            Der.encode(Der.INTEGER, new byte[1]),
            Der.of(publicKey.getEncoded()).child(0).encoded(),
            Der.encode(Der.OCTET_STRING, encoded));
    KeyFactory factory = KeyFactory.getInstance(publicKey.getAlgorithm());
    PrivateKey key;
    try {
      key = factory.generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
    } catch (GeneralSecurityException ofAnotherAlgorithm) {
      return null;
    }
    return belongTogether(key, publicKey) ? key : null;
  }

  private static boolean belongTogether(PrivateKey key, PublicKey publicKey)
      throws GeneralSecurityException {
    if (key instanceof RSAKey own && publicKey instanceof RSAKey other) {
      return own.getModulus().equals(other.getModulus());
    }
    Signature signature =
        Signature.getInstance(key instanceof ECKey ? "SHA256withECDSA" : key.getAlgorithm());
    signature.initSign(key);
    signature.update(publicKey.getEncoded());
    byte[] signed = signature.sign();
    try {
      signature.initVerify(publicKey);
      signature.update(publicKey.getEncoded());
      return signature.verify(signed);
    } catch (SignatureException ofAnotherCurve) {
      return false;
    }
  }

  /** Returns the type of a key for a message. */
  static String typeOf(PublicKey key) {
    if (key instanceof ECKey elliptic) {
      return "EC with the curve " + elliptic.getParams();
    } else if (key instanceof RSAKey rsa) {
      return key.getAlgorithm() + " with " + rsa.getModulus().bitLength() + " bits";
    }
    return key instanceof EdECKey edwards ? edwards.getParams().getName() : key.getAlgorithm();
  }
}
