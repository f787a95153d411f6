// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import static java.util.Objects.requireNonNull;

import io.quorate.client.HeldLock;
import io.quorate.model.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of a {@link Command} or a {@link Question}, which say what its parts mean. */
public record Result(Status status, long number, @Nullable Bytes value) {
  static final Result YES = new Result(Status.YES, 0, null);
  static final Result NO = new Result(Status.NO, 0, null);
  static final Result QUEUED = new Result(Status.QUEUED, 0, null);

  /** The message for {@link Status#OLD_VERSION}. */
  public static final String RAISE_FIRST =
      "the group of the structures does not have version 3 yet: raise it with quorate version 3 --group N, which names any member that prevents it";

  /** The outcomes. None of the three refusals has changed the state. */
  public enum Status {
    YES,
    NO,
    QUEUED,
    /** The number is a token that no holder has. */
    STALE_FENCE,
    /** The value is a sentence that names the limit. */
    OVER_LIMIT,
    /** The group has too low a version for the command. The number is the version that it has. */
    OLD_VERSION
  }

  static Result of(long number) {
    return new Result(Status.YES, number, null);
  }

  static Result ofNumbers(List<Long> numbers) {
    return new Result(
        Status.YES, 0, new Encoder().list(numbers, Encoder::number).toBytes());
  }

  static Result ofTexts(List<String> texts) {
    return new Result(Status.YES, 0, new Encoder().list(texts, Encoder::text).toBytes());
  }

  static Result ofHolders(List<HeldLock> holders) {
    return new Result(Status.YES, 0, HeldLock.write(holders));
  }

  static Result overLimit(String what, long limit, String setting) {
    return new Result(
        Status.OVER_LIMIT,
        limit,
        Bytes.utf8("the limit of " + limit + " " + what + " is reached (" + setting + ")"));
  }

  public boolean isYes() {
    return status == Status.YES;
  }

  public String text() {
    return requireNonNull(value).toUtf8();
  }

  public List<Long> numbers() {
    return Decoder.whole(requireNonNull(value), in -> in.list(Decoder::number));
  }

  public List<String> texts() {
    return List.copyOf(Decoder.whole(requireNonNull(value), in -> in.list(Decoder::text)));
  }
}
