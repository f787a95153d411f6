// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.quorate.Codec;
import io.quorate.OutcomeUnknownException;
import io.quorate.Query;
import io.quorate.RaftException;
import io.quorate.RaftNode;
import io.quorate.json.format.StoredJson;
import io.quorate.json.format.VersionMarks;
import io.quorate.json.format.typed.FormatLog;
import io.quorate.model.Bytes;
import io.quorate.transport.netty.RaftClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The description of a replicated service: its state as a plain class, and its commands and queries
 * as records. Servers, clients and tests use the same constant.
 *
 * <pre>{@code
 * class Visits {
 *   static final TypedService<Visits> SERVICE =
 *       TypedService.of(Visits::new, Command.class, Question.class);
 *
 *   long count;
 *
 *   sealed interface Command<R> extends TypedCommand<Visits, R> {}
 *   sealed interface Question<R> extends TypedQuery<Visits, R> {}
 *
 *   record Visit() implements Command<Long> {
 *     public Long apply(Visits visits, CommandContext context) { return ++visits.count; }
 *   }
 *
 *   record Count() implements Question<Long> {
 *     public Long answer(Visits visits) { return visits.count; }
 *   }
 * }
 * }</pre>
 *
 * <p>Guide: {@code docs/use/typed-commands.md}.
 *
 * <p>The state follows the rules of {@link JsonStateMachine}, and the records and their results
 * those of {@link JsonCodec}. A service is immutable, and each {@code with} method returns a copy.
 *
 * @param <S> type of the state
 */
public final class TypedService<S> {
  /** The watch for the events after a cursor. */
  static final Query<String, Bytes> EVENTS =
      new Query<>("typed-events", Codec.utf8(), Codec.bytes());

  private static final int DEFAULT_KEYS = 100_000;

  final Supplier<S> empty;
  final StoredJson<S> state;
  final DeclaredCalls<TypedCommand<S, ?>> commands;
  final DeclaredCalls<TypedQuery<S, ?>> queries;
  final Settings<S> settings;

  /** Carries each query of a remote client, and each of its watches. */
  final Query<TypedQuery<S, ?>, Bytes> remoteQuery;

  /** Carries a query whose reply needs a cursor. */
  final Query<TypedQuery<S, ?>, Bytes> remoteListing;

  private final Codec<TypedCommand<S, ?>> commandCodec;
  private volatile @Nullable List<String> faults;

  /** What the {@code with} methods set. Nothing changes it once a service has it. */
  static final class Settings<S> {
    int version;
    boolean hasClients;

    @Nullable
    Duration keepKeys;

    int maxKeys;

    JsonSharing sharing = JsonSharing.WARN;
    Function<S, @Nullable Instant> nextDeadline = state -> null;
    BiConsumer<S, CommandContext> onTime = (state, context) -> {};

    @Nullable
    StoredJson<Object> events;

    @Nullable
    Consumer<S> setup;

    private Settings<S> copy() {
      Settings<S> copy = new Settings<>();
      copy.version = version;
      copy.hasClients = hasClients;
      copy.keepKeys = keepKeys;
      copy.maxKeys = maxKeys;
      copy.sharing = sharing;
      copy.nextDeadline = nextDeadline;
      copy.onTime = onTime;
      copy.events = events;
      copy.setup = setup;

      return copy;
    }
  }

  private TypedService(
      Supplier<S> empty,
      StoredJson<S> state,
      DeclaredCalls<TypedCommand<S, ?>> commands,
      DeclaredCalls<TypedQuery<S, ?>> queries,
      Settings<S> settings) {
    this.empty = empty;
    this.state = state;
    this.commands = commands;
    this.queries = queries;
    this.settings = settings;
    commandCodec = commands.codec(settings.version);
    Codec<TypedQuery<S, ?>> queryCodec = queries.codec(settings.version);
    remoteQuery = new Query<>("typed", queryCodec, Codec.bytes());
    remoteListing = new Query<>("typed-list", queryCodec, Codec.bytes());
  }

  /**
   * Describes a service.
   *
   * @param empty creates the state of an empty log
   * @param commands a sealed interface whose records are the commands
   * @param queries a sealed interface whose records are the queries
   * @throws IllegalArgumentException if the interfaces permit anything but records, do not name the
   *     same state, or have a record that does not name its result
   */
  @SuppressWarnings("rawtypes") // A class literal has no type arguments.
  public static <S> TypedService<S> of(
      Supplier<S> empty,
      Class<? extends TypedCommand> commands,
      Class<? extends TypedQuery> queries) {
    var changing = new DeclaredCalls<TypedCommand<S, ?>>(commands, TypedCommand.class);
    var reading = new DeclaredCalls<TypedQuery<S, ?>>(queries, TypedQuery.class);
    JavaType type = changing.stateType(TypeFactory.defaultInstance());
    if (type.isJavaLangObject() || !type.equals(reading.stateType(TypeFactory.defaultInstance()))) {
      throw new IllegalArgumentException(
          commands.getName() + " and " + queries.getName() + " must name the same type of state");
    }
    Settings<S> settings = new Settings<>();
    settings.version = Math.max(
        VersionMarks.declaredBy(type).version(), Math.max(changing.version(), reading.version()));
    StoredJson<S> state = new StoredJson<>(changing::stateType);
    return new TypedService<>(requireNonNull(empty, "empty"), state, changing, reading, settings);
  }

  private TypedService<S> with(Consumer<Settings<S>> change) {
    Settings<S> changed = settings.copy();
    change.accept(changed);
    return new TypedService<>(empty, state, commands, queries, changed);
  }

  /**
   * Gives the state timers, with the two methods of a {@link io.quorate.TimedStateMachine}. A call
   * that throws stops no server: it is rolled back, and tried again after a pause.
   */
  public TypedService<S> withTimers(
      Function<S, @Nullable Instant> nextDeadline, BiConsumer<S, Instant> onTime) {
    requireNonNull(onTime, "onTime");
    return withTimedWork(nextDeadline, (state, context) -> onTime.accept(state, context.time()));
  }

  /**
   * Works like {@link #withTimers}, but gives the timer a context, with which it can emit events.
   * The context is that of the entry before which the timer runs.
   */
  public TypedService<S> withTimedWork(
      Function<S, @Nullable Instant> nextDeadline, BiConsumer<S, CommandContext> onTime) {
    return with(copy -> {
      copy.nextDeadline = requireNonNull(nextDeadline, "nextDeadline");
      copy.onTime = requireNonNull(onTime, "onTime");
    });
  }

  /**
   * Prepares each new state object before its first use: at the start, and after a restore. Use it
   * to rebuild indexes, and to hand in settings. It may set only {@code transient} fields.
   *
   * <p>What it creates is part of each transaction. What it hands in from outside is not. To tell
   * the two apart, each state machine first runs it for an empty state that it never uses.
   *
   * <p>An exception fails the start, or stops the server at a restore. A second call of this method
   * replaces the first.
   */
  public TypedService<S> withSetup(Consumer<S> setup) {
    return with(copy -> copy.setup = requireNonNull(setup, "setup"));
  }

  /**
   * Declares what commands and timers {@linkplain CommandContext#emit emit}, for the readers of
   * {@link Caller#follow}.
   *
   * @param events a sealed interface whose records are the events, or one record
   * @throws IllegalArgumentException if the interface permits anything but records
   */
  public TypedService<S> withEvents(Class<?> events) {
    var _ = DeclaredCalls.recordsOf(events).count();
    StoredJson<Object> json = new StoredJson<>(types -> types.constructType(events));
    return with(copy -> {
      copy.events = json;
      copy.version = Math.max(copy.version, VersionMarks.declaredBy(json.type()).version());
    });
  }

  /** Switches on {@link Caller#callOnce}, with up to 100,000 keys. */
  public TypedService<S> withIdempotencyKeys(Duration keep) {
    return withIdempotencyKeys(keep, DEFAULT_KEYS);
  }

  /**
   * Switches on {@link Caller#callOnce}. On average, the service takes at most {@code maxKeys /
   * keep} commands with new keys; see {@link RaftNode.Builder#keys(Codec, Duration, int)}.
   */
  public TypedService<S> withIdempotencyKeys(Duration keep, int maxKeys) {
    return with(copy -> {
      copy.keepKeys = requireNonNull(keep, "keep");
      copy.maxKeys = maxKeys;
    });
  }

  /**
   * Lets remote clients send the declared commands and queries. Without TLS, everybody who reaches
   * the port can then also administer the cluster; see {@link RaftNode.Builder#clients}.
   */
  public TypedService<S> withRemoteClients() {
    return with(copy -> copy.hasClients = true);
  }

  /**
   * Names the version that this release supports. Use it if only the logic has changed, or if you
   * have deleted the record with the highest {@link Since}.
   *
   * @throws IllegalArgumentException if a mark names a higher version
   */
  public TypedService<S> withVersion(int version) {
    if (version < settings.version) {
      throw new IllegalArgumentException(
          "the service has version " + settings.version + " already, so it cannot have " + version);
    }
    return with(copy -> copy.version = version);
  }

  /** Sets what a snapshot does if an object occurs twice in the state. */
  public TypedService<S> withSharing(JsonSharing sharing) {
    return with(copy -> copy.sharing = requireNonNull(sharing, "sharing"));
  }

  /**
   * Returns a state machine with an empty state, for one start of one server.
   *
   * @throws IllegalArgumentException if JSON could not store or read a declared type, if a restore
   *     would change the empty state, if the setup writes a stored field, or if the state has a
   *     transient collection and no setup. The message names all of these, with their repairs.
   */
  public TypedStateMachine<S> newStateMachine() {
    List<String> known = faults;
    if (known == null) {
      known = ServiceFormat.faultsOf(this);
      faults = known;
    }
    return new TypedStateMachine<>(this, known);
  }

  /** Returns the builder of a remote client. It needs {@code raft-transport-netty}. */
  @SuppressWarnings("exports") // The transport is optional.
  public RaftClient.Builder<TypedCommand<S, ?>, Bytes> clientBuilder(String clusterId) {
    return RaftClient.builder(clusterId, commandCodec, Codec.bytes());
  }

  /** Returns a caller that uses a client from {@link #clientBuilder}. You close the client. */
  @SuppressWarnings("exports")
  public Caller<S> caller(RaftClient<TypedCommand<S, ?>, Bytes> client) {
    return new Caller<>(this, new Route.Remote<>(requireNonNull(client), this));
  }

  /**
   * Returns the codec of the commands, for a {@code TestCluster} or a {@code RaftServer}. That of
   * the results is {@link Codec#bytes}.
   */
  public Codec<TypedCommand<S, ?>> commandCodec() {
    return commandCodec;
  }

  /** Returns the sealed interface of the commands. */
  public Class<?> commandType() {
    return commands.root;
  }

  /**
   * Returns the result of a command that was proposed without a {@link Caller}, such as through the
   * node itself.
   *
   * @throws RefusedException if the command was refused
   * @throws OutcomeUnknownException that {@linkplain OutcomeUnknownException#isHandled is handled},
   *     if the command was applied, but its result could not be encoded or decoded
   */
  public <R extends @Nullable Object> R resultOf(TypedCommand<S, R> command, Bytes reply) {
    try {
      return decodeResult(command, reply);
    } catch (RefusedException | OutcomeUnknownException e) {
      throw RaftException.forCaller(e);
    }
  }

  /** Works like {@link #resultOf}, but records no stack trace, which a future does not need. */
  <R extends @Nullable Object> R decodeResult(TypedCommand<S, R> command, Bytes reply) {
    Replies replies = commands.repliesOf(command);
    try {
      return replies.decode(reply);
    } catch (IllegalArgumentException e) {
      FormatLog.onLostResult(command.getClass(), e);
      throw OutcomeUnknownException.ofLostResult(null);
    }
  }
}
