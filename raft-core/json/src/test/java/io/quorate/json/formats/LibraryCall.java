// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.formats;

import io.quorate.json.TypedCommand;
import io.quorate.model.Bytes;

/**
 * A command of the {@link Library} and its answer, as their release has encoded them. Its text is a
 * line of {@code calls.txt}.
 */
record LibraryCall(String key, String json, String answer) {
  /** Stands for the answer of a command that has failed, because that text is for people. */
  static final String FAILED = "failed";

  static LibraryCall of(String key, TypedCommand<Library, ?> command, String answer) {
    return new LibraryCall(key, Library.SERVICE.commandCodec().encode(command).toUtf8(), answer);
  }

  static LibraryCall parse(String line) {
    String[] parts = line.split("\t", -1);
    return new LibraryCall(parts[0], parts[1], parts[2]);
  }

  TypedCommand<Library, ?> command() {
    return Library.SERVICE.commandCodec().decode(Bytes.utf8(json));
  }

  /** Returns the refusal, or the result as a caller decodes it. */
  Object outcome() {
    return answer.startsWith("!")
        ? answer
        : Library.SERVICE.resultOf(command(), Bytes.utf8(answer));
  }

  @Override
  public String toString() {
    return String.join("\t", key, json, answer);
  }
}
