// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UserPathParserTest {
  private final List<String> warnings = new ArrayList<>();
  private final UserPathParser unused = new UserPathParser(path -> false, warnings::add);

  private void assertRefusedUnlessInUse(String text, String cause) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> unused.parse(text))
        .withMessageContaining(cause);
    assertThat(new UserPathParser(path -> true, warnings::add).parse(text))
        .isEqualTo(Path.of(text));
    assertThat(warnings).singleElement().asString().contains(cause, "move its data");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"file:/v", "FILE:///v", "file:v", "classpath:v", "optional:file:/v", "s3://v"})
  void urls(String text) {
    assertRefusedUnlessInUse(text, "is a URL");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "~/v", "$V", "/v/$HOSTNAME", "/v/$host/raft", "/v/node-$id", "/v/n$ID", "/v/${id}",
            "/v/$(POD)",
        "/v/$1", "%DATA%/v", "/v/%i", "/v/{{ id }}", "/v/#{id}", "/v/`hostname`", "/v/<id>",
            "@data.dir@"
      })
  void variables(String text) {
    assertRefusedUnlessInUse(text, "is not expanded");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/v # a",
        "/v #a",
        "/v# a",
        "/v ; a",
        "/v ;a",
        "/v; a",
        "/v // a",
        "/v /* a */",
        "/v -- a",
        "/v ! a",
        "/v\t# a",
        "/v <!-- a -->",
        "/v # see /etc/fstab",
        "# a"
      })
  void comments(String text) {
    assertRefusedUnlessInUse(text, "a comment");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"/v", "/v\"", "/v;", "/v,", "= /v"})
  void strayCharacters(String text) {
    assertRefusedUnlessInUse(text, "a stray");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "data",
        "/my data/n 1",
        "/v/node#1",
        "/v/Outer$Inner",
        "/v/c$/x",
        "/v/%C3%A4%20",
        "/v/100%",
        "/v/a@b",
        "/v/o'neil",
        "/v//x",
        "backup-12:30",
        "/v/PROGRA~1",
        "/v/a - b",
        "/v/a (2)",
        "files/x"
      })
  @DisplayName("an unusual name that means itself needs no warning")
  void plainNames(String text) {
    assertThat(unused.parse(text)).isEqualTo(Path.of(text));
    assertThat(warnings).isEmpty();
  }

  @Test
  @DisplayName("an existing parent may have an odd name, but an empty directory itself may not")
  void parents(@TempDir Path directory) throws IOException {
    Path parent = Files.createDirectory(directory.resolve("build #12"));
    assertThat(unused.parse(parent + "/data")).isEqualTo(parent.resolve("data"));
    Path relative = Path.of("").toAbsolutePath().relativize(parent).resolve("data");
    assertThat(unused.parse(relative.toString())).isEqualTo(relative);
    for (String text : List.of(parent.toString(), parent + "/", parent + "/data # big")) {
      assertThatIllegalArgumentException().isThrownBy(() -> unused.parse(text));
    }
  }
}
