// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.directory;

import io.quorate.cli.console.JsonText;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.internal.CommandOutcome;
import io.quorate.session.KeyLimits;
import io.quorate.session.KeyedCommand;
import io.quorate.session.LogRules;
import io.quorate.session.SessionCommand;
import io.quorate.text.Printable;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The content of log entries as text, without the codec of the application. */
final class EntryContent {
  /** The beginning of a JSON command. A typed one may name the version that it needs. */
  private static final Pattern JSON_START = Pattern.compile("(v\\d{1,10}:|)\\s*[{\\[]");

  /** Number of characters after which a content that is not JSON ends for people. */
  private static final int MAX_TEXT = 200;

  private EntryContent() {}

  /** Returns the kind of an entry in words. A command in a session is a command for its reader. */
  static String kind(LogEntry entry) {
    EntryKind kind = entry.kind().isCommand() ? EntryKind.COMMAND : entry.kind();
    return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the content as text if it is JSON or printable, else as digits. */
  static String of(LogEntry entry) {
    Bytes payload = entry.payload();
    return switch (entry.kind()) {
      case CONFIGURATION -> ClusterConfiguration.fromBytes(payload).toString();
      case OUTCOME -> describe(CommandOutcome.of(entry));
      case SESSION_COMMAND ->
        payload.size() < SessionCommand.HEADER_BYTES
            ? ofBytes(payload)
            : ofBytes(KeyedCommand.commandIn(entry));
      case COMMAND -> ofBytes(KeyedCommand.commandIn(entry));
      case EXTENSION -> ofExtension(entry);
      case OPEN_SESSION, NO_OP -> ofBytes(payload);
    };
  }

  /** Returns one line: the whole of a JSON command, or the beginning of any other content. */
  static String forPeople(LogEntry entry) {
    boolean hasCommand = entry.kind() == EntryKind.COMMAND
        || (entry.kind().isCommand() && entry.payload().size() >= SessionCommand.HEADER_BYTES);
    Bytes command = hasCommand ? KeyedCommand.commandIn(entry) : Bytes.EMPTY;
    String json = asJson(command);
    if (json != null) {
      return json;
    }
    String text = of(entry);
    return Printable.line(text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) + "…" : text);
  }

  /** Returns a JSON command on one printable line, or null for any other content. */
  private static @Nullable String asJson(Bytes command) {
    Matcher start = JSON_START.matcher(command.toUtf8());
    try {
      return start.lookingAt() ? start.group(1) + JsonText.of(command.from(start.end(1))) : null;
    } catch (IOException _) {
      return null; // The command only begins like JSON.
    }
  }

  private static String ofExtension(LogEntry entry) {
    if (LogRules.isPart(entry)) {
      return LogRules.describe(entry);
    } else if (CommandOutcome.isIn(entry)) {
      return describe(CommandOutcome.of(entry));
    }
    Bytes payload = entry.payload();
    KeyLimits limits = KeyLimits.in(payload);
    return limits == null
        ? ofBytes(payload)
        : "up to " + limits.maxKeys() + " idempotency keys for " + limits.keepMillis() + " ms";
  }

  private static String describe(CommandOutcome outcome) {
    CommandOutcome.FailedTimer timer = outcome.timer();
    if (timer != null) {
      return "call " + (timer.calls() + 1) + " of the timer before entry " + outcome.index()
          + (timer.failsCommand() ? " and its command count" : " counts") + " as failed: "
          + timer.reason();
    }
    return "command " + outcome.index()
        + (outcome.failed() ? " counts as failed: " + outcome.reason() : " counts as applied");
  }

  private static String ofBytes(Bytes bytes) {
    try {
      String text =
          StandardCharsets.UTF_8.newDecoder().decode(bytes.asByteBuffer()).toString();
      if (Printable.isPrintable(text) || asJson(bytes) != null) {
        return text;
      }
    } catch (CharacterCodingException _) {
      // The content is not text.
    }
    return "0x" + HexFormat.of().formatHex(bytes.toByteArray());
  }
}
