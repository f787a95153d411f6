// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import io.quorate.Codec;
import io.quorate.Query;
import io.quorate.RaftException;
import io.quorate.cli.console.JsonText;
import io.quorate.cli.console.Output;
import io.quorate.cli.console.UsageException;
import io.quorate.concurrent.Waits;
import io.quorate.model.Bytes;
import io.quorate.text.Printable;
import io.quorate.text.UserInput;
import io.quorate.transport.netty.RaftClient;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The command {@code query}. */
@Command(
    name = "query",
    description = "Sends a linearizable query to a typed service that allows remote clients, and"
        + " prints the result as JSON. Exits with 3 if the service refuses the query.")
public final class QueryCommand extends ClusterCommand {
  /**
   * The query that each {@code TypedService} registers. It answers with JSON, or ! and a reason.
   */
  private static final Query<String, Bytes> TYPED =
      new Query<>("typed", Codec.utf8(), Codec.bytes());

  private static final int REFUSED = 3;
  private static final int MAX_BYTES = 16 << 20;

  /** The parts of a decoder's failure that mean nothing to the author of a query. */
  private static final Pattern NOISE =
      Pattern.compile("^.*? failed: (?:\\w+\\.[\\w.$]+: ){0,2}|Source: [^;]{0,999}; ");

  @Parameters(
      arity = "0..1",
      paramLabel = "JSON",
      description = "The query's record, such as {\"@type\":\"Balance\",\"account\":\"ann\"}."
          + " Default, or with -: the standard input.")
  private String json = "-";

  @Override
  public Integer call() throws Exception {
    Bytes typed =
        json.equals("-") ? Bytes.wrap(System.in.readNBytes(MAX_BYTES + 1)) : Bytes.utf8(json);
    if (typed.size() > MAX_BYTES) {
      throw new UsageException("the query has more than 16 MiB");
    }
    json = UserInput.strip(typed.toUtf8());
    if (json.indexOf(0xFFFD) >= 0) {
      throw new UsageException("the query is not UTF-8: write it in UTF-8 to the standard input");
    }
    return super.call();
  }

  @Override
  boolean isForOperators() {
    return false;
  }

  @Override
  protected OnlyGroup onlyGroup() {
    return OnlyGroup.IF_ALL_ANSWER;
  }

  @Override
  public int run(RaftClient<Bytes, Bytes> client) throws IOException, InterruptedException {
    CompletableFuture<Bytes> answer = client.query(TYPED, json);
    try {
      awaitFirstAnswer(client, answer);
    } catch (CompletionException e) {
      throw explain(e);
    }
    Bytes reply = Waits.join(answer);
    if (reply.toUtf8().startsWith("!")) {
      String reason = "refused: " + reply.from(1).toUtf8();
      Output.printError(spec.commandLine(), output.isJson(), Printable.line(reason), REFUSED);
      return REFUSED;
    }
    output.printPart(JsonText.of(reply) + "\n");
    return 0;
  }

  private static RuntimeException explain(CompletionException failure) {
    String reason = Output.reasonOf(failure);
    return switch (RaftException.reasonOf(
        Objects.requireNonNullElse(failure.getCause(), failure))) {
      case UNREADABLE ->
        new UsageException(
            "the service cannot read the query: " + NOISE.matcher(reason).replaceAll(""));
      case UNKNOWN_QUERY ->
        new IllegalStateException("this is no typed service: " + reason, failure);
      default -> failure;
    };
  }
}
