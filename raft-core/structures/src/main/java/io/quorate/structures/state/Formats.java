// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import io.quorate.Codec;
import io.quorate.Query;
import io.quorate.client.UrgentCommands;
import io.quorate.model.Bytes;
import io.quorate.structures.state.Command.Acquire;
import io.quorate.structures.state.Command.Add;
import io.quorate.structures.state.Command.Assign;
import io.quorate.structures.state.Command.Cancel;
import io.quorate.structures.state.Command.Detach;
import io.quorate.structures.state.Command.Expire;
import io.quorate.structures.state.Command.Expiry;
import io.quorate.structures.state.Command.Release;
import io.quorate.structures.state.Command.ReleaseHandle;
import io.quorate.structures.state.Command.Renew;
import io.quorate.structures.state.Command.RenewHandle;
import io.quorate.structures.state.Command.Renewal;
import io.quorate.structures.state.Command.SetLimits;
import io.quorate.structures.state.Command.Write;
import io.quorate.structures.state.Result.Status;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The bytes of commands, questions and results. Each begins with the number of its format, and
 * commands and questions continue with that of their type. Logs keep commands, so a number never
 * changes its meaning, and a new type needs a higher {@link StructuresMachine#version}.
 */
public final class Formats {
  private static final int FORMAT = 1;

  // The types of commands.
  private static final int ACQUIRE = 1;
  private static final int RELEASE = 2;
  private static final int CANCEL = 3;
  private static final int RENEW = 4;
  private static final int ADD = 5;
  private static final int ASSIGN = 6;
  private static final int WRITE = 7;
  private static final int SET_LIMITS = 8;
  private static final int EXPIRE = 9;
  private static final int DETACH = 10;
  private static final int RENEW_HANDLE = 11;
  private static final int RELEASE_HANDLE = 12;
  private static final int RENEW_HANDLES = 13;
  private static final int WRITE_ALL = 14;
  private static final int OWNED = 15;
  private static final int REVOKE_HANDLE = 16;

  /** The position in this list is the stored form. */
  private static final List<Status> STATUSES = List.of(
      Status.YES,
      Status.NO,
      Status.QUEUED,
      Status.STALE_FENCE,
      Status.OVER_LIMIT,
      Status.OLD_VERSION);

  public static final Codec<Command> COMMANDS =
      UrgentCommands.marking(codec(Formats::writeCommand, Formats::readCommand), Formats::isUrgent);

  public static final Codec<Result> RESULTS = codec(
      (out, result) -> out.number(STATUSES.indexOf(result.status()))
          .number(result.number())
          .optionalBytes(result.value()),
      in -> new Result(in.oneOf(STATUSES), in.number(), in.optionalBytes()));

  public static final Query<Question, Result> READ =
      new Query<>("structures-read", codec(Formats::writeQuestion, Formats::readQuestion), RESULTS);

  public static final Query<Question.Watch, Result> WATCH = new Query<>(
      "structures-watch",
      codec(
          (out, watch) -> writeQuestion(out, watch.question()).number(watch.known()),
          in -> new Question.Watch(readQuestion(in), in.number())),
      RESULTS);

  private Formats() {}

  /** Lets the commands that keep and end leases pass the queues and limits before the log. */
  private static boolean isUrgent(Bytes command) {
    ByteBuffer bytes = command.asByteBuffer();
    if (bytes.remaining() < 2 || bytes.get() != FORMAT) {
      return false;
    }
    return switch (bytes.get()) {
      case RELEASE,
          CANCEL,
          RENEW,
          EXPIRE,
          DETACH,
          RENEW_HANDLE,
          RELEASE_HANDLE,
          RENEW_HANDLES,
          REVOKE_HANDLE -> true;
      default -> false;
    };
  }

  private static <T> Codec<T> codec(
      BiFunction<Encoder, T, Encoder> write, Function<Decoder, T> read) {
    Function<Decoder, T> checked = in -> {
      long format = in.number();
      if (format != FORMAT) {
        throw unknown("format", format);
      }
      return read.apply(in);
    };
    return Codec.of(
        value -> write.apply(new Encoder().number(FORMAT), value).toBytes(),
        bytes -> Decoder.whole(bytes, checked));
  }

  private static Encoder writeCommand(Encoder out, Command command) {
    if (command instanceof Acquire acquire) {
      acquire.id().write(out.number(ACQUIRE));
      acquire.lock().write(out);
      return out.number(acquire.leaseMillis()).flag(acquire.waits()).text(acquire.label());
    } else if (command instanceof Release release) {
      return release.id().write(out.number(RELEASE));
    } else if (command instanceof Cancel cancel) {
      return out.number(CANCEL).number(cancel.owner()).list(cancel.numbers(), Encoder::number);
    } else if (command instanceof Renew renew) {
      out.number(RENEW).number(renew.owner()).number(renew.leaseMillis());
      return out.list(renew.claims(), Formats::writeRenewal);
    } else if (command instanceof Add add) {
      return out.number(ADD).text(add.counter()).number(add.delta()).number(add.fence());
    } else if (command instanceof Assign assign) {
      Long expected = assign.expected();
      out.number(ASSIGN).text(assign.counter()).flag(expected != null);
      if (expected != null) {
        out.number(expected);
      }
      return out.number(assign.value()).number(assign.fence());
    } else if (command instanceof Write write) {
      write.key().write(out.number(WRITE));
      write.condition().write(out).optionalBytes(write.value()).number(write.ttlMillis());
      return out.flag(write.returnsPrevious()).number(write.fence());
    } else if (command instanceof Expire expire) {
      return out.number(EXPIRE)
          .list(
              expire.claims(),
              (to, claim) -> claim.id().write(to).number(claim.stamp()).number(claim.millisLeft()));
    } else if (command instanceof Detach detach) {
      return detach
          .id()
          .write(out.number(DETACH))
          .number(detach.fence())
          .number(detach.leaseMillis());
    } else if (command instanceof RenewHandle renew) {
      return out.number(RENEW_HANDLE)
          .text(renew.lock())
          .number(renew.fence())
          .number(renew.leaseMillis());
    } else if (command instanceof ReleaseHandle release) {
      out.number(RELEASE_HANDLE).text(release.lock());
      return out.number(release.fence()).number(release.delayMillis());
    }
    return command instanceof Command.OfVersion3 later
        ? writeOfVersion3(out, later)
        : ((SetLimits) command).limits().write(out.number(SET_LIMITS));
  }

  private static Encoder writeOfVersion3(Encoder out, Command.OfVersion3 command) {
    if (command instanceof Command.RenewHandles renew) {
      out.number(RENEW_HANDLES).number(renew.owner()).number(renew.leaseMillis());
      return out.list(renew.claims(), Formats::writeRenewal);
    } else if (command instanceof Command.RevokeHandle revoke) {
      return out.number(REVOKE_HANDLE).text(revoke.lock()).number(revoke.fence());
    } else if (command instanceof Command.WriteAll all) {
      out.number(WRITE_ALL).text(all.map()).list(all.steps(), Formats::writeStep);
      return out.number(all.ttlMillis()).number(all.fence());
    }
    Command.Owned owned = (Command.Owned) command;
    return writeCommand(out.number(OWNED).number(owned.ownerFence()), owned.write());
  }

  private static void writeRenewal(Encoder out, Renewal claim) {
    out.number(claim.number()).number(claim.fence());
  }

  private static Renewal readRenewal(Decoder in) {
    return new Renewal(in.number(), in.number());
  }

  private static void writeStep(Encoder out, Command.Step step) {
    step.condition().write(out.text(step.key())).flag(step.writes()).optionalBytes(step.value());
  }

  private static Command.Step readStep(Decoder in) {
    return new Command.Step(in.text(), Condition.read(in), in.flag(), in.optionalBytes());
  }

  private static Command.MapWrite readMapWrite(int type, Decoder in) {
    return switch (type) {
      case WRITE_ALL ->
        new Command.WriteAll(in.text(), in.list(Formats::readStep), in.number(), in.number());
      case WRITE ->
        new Write(
            MapKey.read(in),
            Condition.read(in),
            in.optionalBytes(),
            in.number(),
            in.flag(),
            in.number());
      default -> throw unknown("write", type);
    };
  }

  private static Command readCommand(Decoder in) {
    int type = in.count();
    return switch (type) {
      case ACQUIRE ->
        new Acquire(ClaimId.read(in), LockName.read(in), in.number(), in.flag(), in.text());
      case RELEASE -> new Release(ClaimId.read(in));
      case CANCEL -> new Cancel(in.number(), in.list(Decoder::number));
      case RENEW -> new Renew(in.number(), in.number(), in.list(Formats::readRenewal));
      case ADD -> new Add(in.text(), in.number(), in.number());
      case ASSIGN ->
        new Assign(in.text(), in.flag() ? in.number() : null, in.number(), in.number());
      case WRITE, WRITE_ALL -> readMapWrite(type, in);
      case SET_LIMITS -> new SetLimits(Limits.read(in));
      case EXPIRE ->
        new Expire(in.list(from -> new Expiry(ClaimId.read(from), from.number(), from.number())));
      case DETACH -> new Detach(ClaimId.read(in), in.number(), in.number());
      case RENEW_HANDLE -> new RenewHandle(in.text(), in.number(), in.number());
      case RELEASE_HANDLE -> new ReleaseHandle(in.text(), in.number(), in.number());
      case RENEW_HANDLES ->
        new Command.RenewHandles(in.number(), in.number(), in.list(Formats::readRenewal));
      case REVOKE_HANDLE -> new Command.RevokeHandle(in.text(), in.number());
      case OWNED -> new Command.Owned(in.number(), readMapWrite(in.count(), in));
      default -> throw unknown("command", type);
    };
  }

  private static Encoder writeQuestion(Encoder out, Question question) {
    if (question instanceof Question.ClaimState claim) {
      return claim.id().write(out.number(1));
    } else if (question instanceof Question.Holder holder) {
      return holder.lock().write(out.number(2));
    } else if (question instanceof Question.QueueLength queue) {
      return queue.lock().write(out.number(3));
    } else if (question instanceof Question.CounterValue value) {
      return out.number(4).text(value.counter());
    } else if (question instanceof Question.Lookup lookup) {
      return lookup.key().write(out.number(5));
    } else if (question instanceof Question.Contains contains) {
      return contains.key().write(out.number(6));
    } else if (question instanceof Question.Size size) {
      return out.number(7).text(size.map());
    } else if (question instanceof Question.Entries page) {
      return out.number(10).text(page.map()).text(page.prefix()).text(page.after());
    } else if (question instanceof Question.Changes changes) {
      return out.number(11).text(changes.map()).text(changes.prefix()).number(changes.cursor());
    } else if (question instanceof Question.EndedTokens tokens) {
      return out.number(12).list(tokens.fences(), Encoder::number);
    } else if (question instanceof Question.AllEntries all) {
      return out.number(13).text(all.map()).text(all.prefix());
    } else if (question instanceof Question.HolderDetails details) {
      return details.lock().write(out.number(14));
    } else if (question instanceof Question.Holders page) {
      return out.number(15).flag(page.ofElections()).text(page.after()).number(page.limit());
    } else if (question instanceof Question.MapNames page) {
      return out.number(16).text(page.after()).number(page.limit());
    }
    Question.Keys keys = (Question.Keys) question;
    return out.number(8).text(keys.map()).text(keys.after()).number(keys.limit());
  }

  private static Question readQuestion(Decoder in) {
    int type = in.count();
    return switch (type) {
      case 1 -> new Question.ClaimState(ClaimId.read(in));
      case 2 -> new Question.Holder(LockName.read(in));
      case 3 -> new Question.QueueLength(LockName.read(in));
      case 4 -> new Question.CounterValue(in.text());
      case 5 -> new Question.Lookup(MapKey.read(in));
      case 6 -> new Question.Contains(MapKey.read(in));
      case 7 -> new Question.Size(in.text());
      case 8 -> new Question.Keys(in.text(), in.text(), in.count());
      // Clients of preview 9 have used the number 9.
      case 10 -> new Question.Entries(in.text(), in.text(), in.text());
      case 11 -> new Question.Changes(in.text(), in.text(), in.number());
      case 12 -> new Question.EndedTokens(in.list(Decoder::number));
      case 13 -> new Question.AllEntries(in.text(), in.text());
      case 14 -> new Question.HolderDetails(LockName.read(in));
      case 15 -> new Question.Holders(in.flag(), in.text(), in.count());
      case 16 -> new Question.MapNames(in.text(), in.count());
      default -> throw unknown("question", type);
    };
  }

  private static IllegalArgumentException unknown(String what, long number) {
    return new IllegalArgumentException(
        "this release of raft-structures does not know the " + what + " " + number);
  }
}
