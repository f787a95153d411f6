// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static java.util.Objects.requireNonNull;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.TimedStateMachine;
import io.quorate.json.format.StoredState;
import io.quorate.json.format.typed.FormatLog;
import io.quorate.json.format.typed.PacedDigest;
import io.quorate.model.Bytes;
import io.quorate.runtime.digest.PacedDigests;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One server's replica of a {@link TypedService}, with snapshots and digests.
 *
 * <pre>{@code
 * var machine = Ledger.SERVICE.newStateMachine();
 * var node = machine.nodeBuilder().transport(transport).dataDirectory(data).seeds(seeds).start();
 * Caller<Ledger> bank = machine.caller(node);
 * }</pre>
 *
 * <p>With the Spring Boot starter, declare it as a bean, and inject its {@link Caller}.
 *
 * @param <S> type of the state
 */
@SuppressWarnings("exports") // Only the library asks for the unpaced digest.
public final class TypedStateMachine<S> extends PacedDigests
    implements TimedStateMachine<TypedCommand<S, ?>, Bytes> {
  private static final String NOT_UNDONE = ", and nothing undoes that change";

  private static final String SETUP_WRITES = "the setup changes a stored field, so a restored"
      + " server would differ from the others. Let withSetup set only transient fields, and give"
      + " the stored field that value in its initializer.";

  private final TypedService<S> service;
  private final StoredState<S> stored;
  private final PacedDigest<S> digest;
  final MistakeCheck<S> check;
  private final UndoJournal<S> journal;
  private final Undo<S> undo;

  /** The test tools find this field by its name, and compare no other field of this class. */
  private S state;

  /** Creates a replica, unless the service has these faults of its types, or further ones. */
  TypedStateMachine(TypedService<S> service, List<String> faults) {
    this.service = service;
    Class<?> type = service.state.type().getRawClass();
    S empty = service.empty.get();
    if (!type.isInstance(empty)) {
      throw new IllegalArgumentException("the commands need a state of " + type);
    }
    stored = new StoredState<>(service.state, empty, service.settings.sharing, type);
    Set<String> problems = new LinkedHashSet<>(faults);
    // A type that cannot be stored also fails the empty state, with the same repair.
    S copy = stored.start(problem -> {
      if (faults.stream().noneMatch(problem::contains)) {
        problems.add(problem);
      }
    });
    if (copy != null && !setUp(copy)) {
      problems.add(SETUP_WRITES);
    }
    if (copy == null || !problems.isEmpty()) {
      throw new IllegalArgumentException(ServiceFormat.list(ServiceFormat.CANNOT_STORE, problems));
    }
    state = copy;
    digest = new PacedDigest<>(service.state);
    check = new MistakeCheck<>(service.state, service.settings.version);
    journal = new UndoJournal<>(service);
    undo = new Undo<>(service, journal, stored);
  }

  /** Runs the setup, and returns whether it has left the stored fields as they were. */
  private boolean setUp(S fresh) {
    if (!service.settings.hasSetup) {
      return true;
    }
    long before = service.state.digest(fresh);
    service.settings.setup.accept(fresh);
    return service.state.digest(fresh) == before;
  }

  /** Returns the service of this replica. */
  public TypedService<S> service() {
    return service;
  }

  /** Returns the builder of a server for this replica, which lacks only what any server needs. */
  public RaftNode.Builder<TypedCommand<S, ?>, Bytes> nodeBuilder() {
    return configure(RaftNode.builder(this, service.commandCodec()));
  }

  /**
   * Gives the service's settings to a builder that has this state machine, such as that of
   * {@link io.quorate.RaftServer#node}, and returns the builder. From then on, a state of more than
   * about 4 MB of JSON computes its digest only every 30 seconds.
   */
  public RaftNode.Builder<TypedCommand<S, ?>, Bytes> configure(
      RaftNode.Builder<TypedCommand<S, ?>, Bytes> node) {
    digest.pace();
    if (service.settings.keepKeys != null) {
      node.keys(Codec.bytes(), service.settings.keepKeys, service.settings.maxKeys);
    }
    if (service.settings.hasClients) {
      node.clients(Codec.bytes());
    }
    return node.query(service.remoteQuery, this::answer)
        .watch(service.remoteQuery, this::answerIfPresent);
  }

  /** Returns a caller that uses a node, which must be the node of this very state machine. */
  public Caller<S> caller(RaftNode<TypedCommand<S, ?>, Bytes> node) {
    return new Caller<>(service, new Route.Local<>(requireNonNull(node, "node"), this));
  }

  S state() {
    return state;
  }

  /** Continues with a state that has just been read. */
  void replace(S restored) {
    digest.onRestored();
    journal.clear();
    state = restored;
    if (!setUp(state)) {
      throw new IllegalStateException(SETUP_WRITES);
    }
  }

  @Override
  public void validate(TypedCommand<S, ?> command) {
    command.validate();
  }

  @Override
  public Bytes apply(Entry<TypedCommand<S, ?>> entry) {
    TypedCommand<S, ?> command = entry.command();
    Replies replies = service.commands.repliesOf(command);
    service.commands.requireSupport(command, entry.version());
    digest.onChange(entry.time());
    check.lastIndex = entry.index();
    long before = check.before(state);
    CommandContext context = CommandContext.of(entry.index(), entry.time(), entry.version());
    journal.begin(state, command, context);
    Object result;
    try {
      result = command.apply(state, context);
    } catch (RefusedException e) {
      journal.end();
      check.requireUnchanged(before, state, command, "before it refuses" + NOT_UNDONE);
      return Replies.of(e);
    } catch (Exception e) { // Kotlin and Lombok also throw checked exceptions.
      check.requireUnchanged(before, state, command, "before it throws, and the undo has limits");
      state = undo.after(e, command.getClass(), entry.index(), state);
      throw e;
    }
    journal.end();
    check.requireReadable(before, state, command, entry.version());
    try {
      return replies.encode(result);
    } catch (RuntimeException | StackOverflowError e) {
      // The change has happened, so the command must not fail.
      FormatLog.onLostResult(command.getClass(), e);
      check.report(command, "has a result that cannot be encoded: " + e.getMessage());
      return Replies.LOST;
    }
  }

  /** Returns false, because the state is in memory. So even an I/O error fails only its command. */
  @Override
  public boolean isFaultOfServer(Exception failure) {
    return false;
  }

  Bytes answer(TypedQuery<S, ?> query) {
    return reply(query, /* isWatch= */ false).orElseThrow();
  }

  Optional<Bytes> answerIfPresent(TypedQuery<S, ?> query) {
    return reply(query, /* isWatch= */ true);
  }

  private Optional<Bytes> reply(TypedQuery<S, ?> query, boolean isWatch) {
    check.onQuery(query);
    long before = check.before(state);
    try {
      Object result = query.answer(state);
      return isWatch && Optional.empty().equals(result)
          ? Optional.empty()
          : Optional.of(service.queries.repliesOf(query).encode(result));
    } catch (RefusedException e) {
      return Optional.of(Replies.of(e));
    } finally {
      check.requireUnchanged(before, state, query, "although it is a query" + NOT_UNDONE);
    }
  }

  @Override
  public int version() {
    return service.settings.version;
  }

  @Override
  public @Nullable Instant nextDeadline() {
    Instant own = service.settings.nextDeadline.apply(state);
    return isDigestFirst(own) ? digest.deadline() : own;
  }

  private boolean isDigestFirst(@Nullable Instant own) {
    Instant ofDigest = digest.deadline();
    return ofDigest != null && (own == null || ofDigest.isBefore(own));
  }

  /**
   * Serves only the earlier of the two deadlines, because the library calls again for the other
   * one. So the application gets the same calls on a server whose digest has no deadline.
   */
  @Override
  public void onTime(Instant now) {
    Instant own = service.settings.nextDeadline.apply(state);
    boolean isOwn = own != null && !isDigestFirst(own);
    digest.onTime(now);
    if (isOwn) {
      digest.onChange(now);
      journal.begin(state, null, CommandContext.of(0, now, 1));
      service.settings.onTime.accept(state, now);
      journal.end();
    }
  }

  @Override
  public long digest() {
    return digest.of(state);
  }

  @Override
  protected long unpacedDigest() {
    return digest.unpaced(state);
  }

  @Override
  public Capture snapshot() {
    return stored.captureWithDigest(state, journal::offer);
  }

  @Override
  public void restore(InputStream in) throws IOException {
    journal.clear(); // The heap need not hold it beside the new state.
    stored.restore(in, restored -> state = restored);
    replace(state);
  }
}
