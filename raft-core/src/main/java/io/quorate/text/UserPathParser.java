// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The parser of paths that people type. It refuses a text that means another place than the one
 * that it names, because a server would begin there without its data, and perhaps outside its
 * volume.
 *
 * @param isInUse tells whether the place of exactly this name already has what the caller looks
 *     for. Such a path keeps working.
 * @param warnings gets a sentence for each doubtful path that is accepted
 */
public record UserPathParser(Predicate<Path> isInUse, Consumer<String> warnings) {
  private record Doubt(Pattern sign, String cause) {
    Doubt(String sign, String cause) {
      this(Pattern.compile(sign), cause);
    }
  }

  private static final String COMMENT = "seems to have a comment behind the path: remove it";
  private static final Doubt HASH = new Doubt("[\\s\\p{Z}]#", COMMENT);

  private static final List<Doubt> DOUBTS = List.of(
      new Doubt(
          "(?i)^((optional:)?(file|classpath\\*?):|[a-z][a-z0-9+.-]+://)",
          "is a URL: write a path of the file system, without a prefix such as file:"),
      new Doubt(
          String.join(
              "|",
              "^[~$]",
              "\\$[{(]",
              "(?<![\\p{L}\\p{N}])\\$\\w",
              "\\$[A-Z_][A-Z0-9_]*+(?![a-z])", // but not Outer$Inner
              "%(?!\\p{XDigit}{2}%)[A-Za-z_]\\w*%", // but not %C3%A4
              "[/_-]%[A-Za-z](?!\\w)",
              "\\{\\{|#\\{|`.+`|<[\\w-]+>|@[A-Za-z][\\w.-]*@"),
          "is not expanded here: write the full path"),
      HASH,
      new Doubt("^[#;]|[\\s\\p{Z}](;|![\\s\\p{Z}]|//|/\\*|--\\s|<!--)|[#;][\\s\\p{Z}]", COMMENT),
      new Doubt(
          "^[\"'=\\p{Pi}\\p{Pf}\\u201E]|[\",;]$", "has a stray quote or separator: remove it"),
      new Doubt("\\p{Cntrl}", "has a control character, perhaps from a single backslash: write /"),
      new Doubt(
          File.separatorChar == '/' ? "^[A-Za-z]:" : "(?!)",
          "has a drive of Windows: write a path of this system"));

  /**
   * Returns the path.
   *
   * @throws IllegalArgumentException with the cause, if the text seems to mean another place
   */
  public Path parse(String text) {
    return parse(text, null);
  }

  /** Like {@link #parse(String)}, for a text in which {@code #} begins no comment. */
  public Path parseWithHash(String text) {
    return parse(text, HASH);
  }

  private Path parse(String text, @Nullable Doubt ignored) {
    String accepted = null;
    for (Doubt doubt : DOUBTS) {
      for (Matcher sign = doubt.sign.matcher(text); !doubt.equals(ignored) && sign.find(); ) {
        if (!isUsedOrInParent(text, sign.start(), sign.end())) {
          throw UserInput.mistake(text, doubt.cause);
        }
        accepted = accepted == null ? doubt.cause : accepted;
      }
    }
    Path path = Path.of(text);
    if (accepted != null) {
      warnings.accept(UserInput.mistake(text, accepted).getMessage() + ". Quorate uses "
          + Printable.of(path.toAbsolutePath().toString())
          + " nevertheless, because that name exists. Stop the server and move its data before you"
          + " change the path");
    }
    return path;
  }

  /**
   * A parent directory may have an odd name, such as the workspace "build #12". One that begins the
   * text with its sign, such as "file:", is rather the trace of an earlier mistake.
   */
  private boolean isUsedOrInParent(String text, int signStart, int signEnd) {
    try {
      Path path = Path.of(text);
      int slash = text.replace(File.separatorChar, '/').indexOf('/', signEnd);
      return isInUse.test(path)
          || ((path.isAbsolute() || signStart > 0)
              && slash >= 0
              && !Path.of(text.substring(0, slash)).equals(path)
              && Files.isDirectory(Path.of(text.substring(0, slash))));
    } catch (InvalidPathException _) {
      return false;
    }
  }
}
