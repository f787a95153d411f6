// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.typed;

import io.quorate.Applied;
import io.quorate.compatibility.ledger.Console;
import io.quorate.compatibility.ledger.LedgerClient;
import io.quorate.compatibility.typed.Notes.Add;
import io.quorate.compatibility.typed.Notes.Content;
import io.quorate.compatibility.typed.Notes.Filed;
import io.quorate.compatibility.typed.Notes.FiledNote;
import io.quorate.json.Caller;
import io.quorate.json.RefusedException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionException;

/** A remote client of {@link Notes} that also adds notes all the time. */
public final class NotesClient {
  private NotesClient() {}

  /** Takes the arguments of a {@link LedgerClient} with one group. */
  public static void main(String[] args) throws IOException {
    Console.serve(1, start(args[0], args[2], 0), Console.Operations.NONE);
  }

  /** Connects to a group, and returns the operations of this client. */
  public static Console.Operations start(String writer, String addresses, int group) {
    var client = Console.connect(Notes.SERVICE.clientBuilder(Console.CLUSTER), addresses, group)
        .build();
    return start(writer, group, Notes.SERVICE.caller(client), Console.Operations.NONE);
  }

  /** Begins to add notes, whose texts are their keys, and returns the operations of a caller. */
  static Console.Operations start(
      String writer, int group, Caller<Notes> notes, Console.Operations others) {
    Console.startLoad(
        writer,
        group,
        Console.PAUSE,
        text -> notes.callOnce(text, new Add(text, 0)).thenApply(at -> new Applied<>(at, 1, 1)));
    return (operation, same, words) -> switch (operation) {
      case "add" -> add(notes, words);
      case "content" -> notes.query(new Content()).join();
      case "filed" -> notes.query(new Filed()).join();
      case "stars" ->
        notes
            .watchUntilPresent(new FiledNote(Integer.parseInt(words.get(0))), Console.TIMEOUT)
            .join()
            .orElseThrow()
            .stars();
      default -> others.run(operation, group, words);
    };
  }

  private static Object add(Caller<Notes> notes, List<String> words) {
    Add add = new Add(words.get(0), Integer.parseInt(words.get(1)));
    try {
      return notes.callOnce(add.text(), add).join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof RefusedException refusal) {
        return refusal.reason();
      }
      throw e;
    }
  }
}
