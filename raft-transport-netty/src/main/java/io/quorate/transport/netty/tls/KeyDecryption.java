// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Decrypts private keys. A {@link NoSuchAlgorithmException} means that no password would help. A
 * wrong password causes another exception, or now and then a result that is no key.
 */
final class KeyDecryption {
  private static final String PBES2 = "2a864886f70d01050d";
  private static final String PBKDF2 = "2a864886f70d01050c";

  private KeyDecryption() {}

  private record BlockCipher(String name, int keyBytes) {
    /** Takes the name that OpenSSL uses, or the object identifier. */
    static BlockCipher of(String id) throws NoSuchAlgorithmException {
      return switch (id) {
        case "AES-128-CBC", "608648016503040102" -> new BlockCipher("AES", 16);
        case "AES-192-CBC", "608648016503040116" -> new BlockCipher("AES", 24);
        case "AES-256-CBC", "60864801650304012a" -> new BlockCipher("AES", 32);
        case "DES-EDE3-CBC", "2a864886f70d0307" -> new BlockCipher("DESede", 24);
        default -> throw new NoSuchAlgorithmException("a cipher other than AES-CBC or 3DES");
      };
    }

    byte[] decrypt(byte[] key, byte[] vector, byte[] data) throws GeneralSecurityException {
      Cipher cipher = Cipher.getInstance(name + "/CBC/PKCS5Padding");
      cipher.init(
          Cipher.DECRYPT_MODE,
          new SecretKeySpec(key, 0, keyBytes, name),
          new IvParameterSpec(vector));
      return cipher.doFinal(data);
    }
  }

  /**
   * Decrypts PKCS#8. The scheme PBES2 of RFC 8018 is decoded here, because the JDK supports it
   * neither with 3DES, which {@code openssl req} chooses, nor with AES-192.
   */
  static byte[] pkcs8(byte[] encrypted, String password)
      throws GeneralSecurityException, IOException {
    Der all = Der.of(encrypted);
    if (!all.child(0).algorithm().equals(PBES2)) {
      EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(encrypted);
      return info.getKeySpec(SecretKeyFactory.getInstance(info.getAlgName())
              .generateSecret(new PBEKeySpec(password.toCharArray())))
          .getEncoded();
    }
    Der derivation = all.child(0).child(1).child(0);
    Der encryption = all.child(0).child(1).child(1);
    if (!derivation.algorithm().equals(PBKDF2)) {
      throw new NoSuchAlgorithmException("scrypt, or another function than PBKDF2");
    }
    BlockCipher cipher = BlockCipher.of(encryption.algorithm());
    Der parameters = derivation.child(1);
    byte[] key = SecretKeyFactory.getInstance("PBKDF2WithHmac" + hashOf(parameters.children()))
        .generateSecret(new PBEKeySpec(
            password.toCharArray(),
            parameters.child(0).content(),
            parameters.child(1).number(),
            8 * cipher.keyBytes))
        .getEncoded();
    return cipher.decrypt(key, encryption.child(1).content(), all.child(1).content());
  }

  private static String hashOf(List<Der> parameters) throws NoSuchAlgorithmException {
    for (Der parameter : parameters) {
      if (parameter.type() == Der.SEQUENCE) {
        return switch (parameter.algorithm()) {
          case "2a864886f70d0207" -> "SHA1";
          case "2a864886f70d0208" -> "SHA224";
          case "2a864886f70d0209" -> "SHA256";
          case "2a864886f70d020a" -> "SHA384";
          case "2a864886f70d020b" -> "SHA512";
          default -> throw new NoSuchAlgorithmException("a hash other than SHA-1 or SHA-2");
        };
      }
    }
    return "SHA1";
  }

  /** Decrypts OpenSSL's traditional format, whose header {@code DEK-Info} has cipher and vector. */
  static byte[] traditional(String cipherName, String hexVector, byte[] encrypted, String password)
      throws GeneralSecurityException {
    byte[] vector = HexFormat.of().parseHex(hexVector);
    MessageDigest md5 = MessageDigest.getInstance("MD5");
    byte[] key = new byte[32];
    for (int done = 0; done < key.length; done += 16) {
      md5.update(key, 0, done);
      md5.update(password.getBytes(UTF_8));
      System.arraycopy(md5.digest(Arrays.copyOf(vector, 8)), 0, key, done, 16);
    }
    return BlockCipher.of(cipherName).decrypt(key, vector, encrypted);
  }
}
