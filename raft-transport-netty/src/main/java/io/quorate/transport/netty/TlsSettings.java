// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import io.quorate.transport.netty.properties.GivenSettings;
import io.quorate.transport.netty.properties.PathParser;
import io.quorate.transport.netty.properties.Setting;
import io.quorate.transport.netty.properties.Values;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The properties that together make a {@link Tls}. */
final class TlsSettings {
  private static final Setting<Void, Path> DIRECTORY = setting("", PathParser.EXISTING);
  private static final Setting<Void, Path> CERTIFICATE =
      setting(".certificate", PathParser.EXISTING);
  private static final Setting<Void, Path> KEY = setting(".key", PathParser.EXISTING);
  private static final Setting<Void, Path> AUTHORITIES =
      setting(".authorities", PathParser.EXISTING);
  private static final Setting<Void, Path> KEY_STORE = setting(".keyStore", PathParser.EXISTING);
  private static final Setting<Void, Path> TRUST_STORE =
      setting(".trustStore", PathParser.EXISTING);
  private static final Setting<Void, Path> CLIENTS =
      setting(".clientAuthorities", PathParser.EXISTING);
  private static final Setting<Void, Path> PASSWORD_FILE =
      setting(".passwordFile", PathParser.EXISTING);
  private static final Setting<Void, char[]> PASSWORD = setting(".password", String::toCharArray);
  private static final Setting<Void, char[]> KEY_PASSWORD =
      setting(".keyPassword", String::toCharArray);
  private static final Setting<Void, char[]> TRUST_PASSWORD =
      setting(".trustStorePassword", String::toCharArray);
  private static final Setting<Void, Boolean> ALLOW_PLAIN = setting(".allowPlain", Values::truth);
  private static final Setting<Void, Boolean> OPEN_SSL = setting(".openSsl", Values::truth);
  private static final Setting<Void, Boolean> CLOSE_EXPIRED =
      setting(".closeExpired", Values::truth);

  static final List<Setting<Void, ?>> ALL = List.of(
      DIRECTORY,
      CERTIFICATE,
      KEY,
      AUTHORITIES,
      KEY_STORE,
      TRUST_STORE,
      CLIENTS,
      PASSWORD_FILE,
      PASSWORD,
      KEY_PASSWORD,
      TRUST_PASSWORD,
      ALLOW_PLAIN,
      OPEN_SSL,
      CLOSE_EXPIRED);

  private TlsSettings() {}

  /**
   * Returns TLS if any of its settings is given. Incomplete settings are a mistake, because the
   * server would otherwise run without TLS.
   */
  static Optional<Tls> read(GivenSettings given) {
    if (ALL.stream().allMatch(setting -> given.value(setting).isEmpty())) {
      return Optional.empty();
    }
    Tls tls = Tls.mutual(
        file(given, CERTIFICATE, KEY_STORE, "tls.crt"),
        file(given, KEY, KEY_STORE, "tls.key"),
        file(given, AUTHORITIES, TRUST_STORE, "ca.crt"));
    for (Setting<Void, char[]> password : List.of(PASSWORD, KEY_PASSWORD, TRUST_PASSWORD)) {
      tls = given.value(password).map(tls::password).orElse(tls);
    }
    tls = given.value(PASSWORD_FILE).map(tls::passwordFile).orElse(tls);
    tls = given.value(CLIENTS).map(tls::clientAuthorities).orElse(tls);
    tls = given.value(ALLOW_PLAIN).orElse(false) ? tls.allowPlain() : tls;
    tls = given.value(CLOSE_EXPIRED).orElse(false) ? tls.closeExpired() : tls;
    return Optional.of(given.value(OPEN_SSL).orElse(false) ? tls.openSsl() : tls);
  }

  private static Path file(
      GivenSettings given, Setting<Void, Path> file, Setting<Void, Path> store, String usualName) {
    if (given.value(file).isPresent() && given.value(store).isPresent()) {
      throw new IllegalArgumentException(
          file.name() + " and " + store.name() + " are both set: remove one of them");
    }
    return given
        .value(file)
        .or(() -> given.value(store))
        .or(() -> given.value(DIRECTORY).map(directory -> directory.resolve(usualName)))
        .orElseThrow(() -> new IllegalArgumentException("TLS needs " + file.name() + ", "
            + store.name() + " or the directory " + DIRECTORY.name()));
  }

  private static <V> Setting<Void, V> setting(String end, Function<String, V> parser) {
    return new Setting<>("transport.tls" + end, parser, (builder, value) -> {});
  }
}
