// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static java.util.Objects.requireNonNull;

import io.quorate.Codec;
import io.quorate.model.Bytes;
import io.quorate.structures.lease.RegisteredEntry;
import io.quorate.structures.listener.PrefixSubscription;
import io.quorate.structures.listener.QueryListener;
import io.quorate.structures.request.WriteTerms;
import io.quorate.structures.session.Request;
import io.quorate.structures.session.Session;
import io.quorate.structures.state.Bounds;
import io.quorate.structures.state.Condition;
import io.quorate.structures.state.MapKey;
import io.quorate.structures.state.Page;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A linearizable map of a whole cluster, with compare-and-set, expiry and watches. Its methods
 * follow {@link java.util.concurrent.ConcurrentMap}.
 *
 * <pre>{@code
 * ReplicatedMap<String> settings = structures.map("settings", Codec.utf8());
 * settings.put("colour", "red");
 * }</pre>
 *
 * <p>Guide: {@code docs/use/maps.md}.
 *
 * <p>A key has 1 to 1,024 bytes in UTF-8. A value is never null, and has at most 1 MiB. Values are
 * compared by their bytes, so prefer {@link #compareAndSet} if equal values can have different
 * bytes.
 *
 * <p>Each call is one request. {@link Structures} describes its failures and threads.
 *
 * @param <V> type of the values
 */
public final class ReplicatedMap<V> {
  private final Session session;
  private final String name;
  private final Codec<V> values;
  private final WriteTerms terms;

  ReplicatedMap(Session session, String name, Codec<V> values, WriteTerms terms) {
    this.session = session;
    this.name = Bounds.name(name);
    this.values = requireNonNull(values, "values");
    this.terms = terms;
  }

  /** Returns the name of this map. */
  public String getName() {
    return name;
  }

  /**
   * Returns a view of this map whose writes take place only while this token belongs to the holder
   * of a lock or the leader of an election. Otherwise they throw a
   * {@link LockOwnershipLostException}. The check is atomic with the write. It accepts the token of
   * any lock or election, and reads do not check the token.
   *
   * @throws IllegalArgumentException if the token is not positive
   */
  public ReplicatedMap<V> withFence(long fence) {
    return new ReplicatedMap<>(
        session,
        name,
        values,
        new WriteTerms(Structures.requireFence(fence), terms.ttlMillis(), terms.ownerFence()));
  }

  /**
   * Returns a view of this map whose writes give their entries this time to live. Each write sets
   * the expiry of its entry anew, so an entry that is written without this view stays for ever.
   *
   * <p>An entry stays visible until the group has applied its expiry, so a read can return it
   * shortly after its time has ended. A write, such as {@link #putIfAbsent}, always treats it as
   * gone. At most 1,000 entries expire in 20 ms, so that commands go on when many are due together.
   *
   * @throws IllegalArgumentException if the time is not positive, or longer than 100 years
   */
  public ReplicatedMap<V> withTtl(Duration ttl) {
    if (requireNonNull(ttl, "ttl").compareTo(Duration.ZERO) <= 0
        || ttl.compareTo(Bounds.MAX_TTL) > 0) {
      throw new IllegalArgumentException(
          "ttl is " + ttl + ", must be positive and up to 100 years");
    }
    return new ReplicatedMap<>(
        session,
        name,
        values,
        new WriteTerms(terms.fence(), Math.max(1, ttl.toMillis()), terms.ownerFence()));
  }

  /**
   * Returns a view of this map whose writes create ephemeral entries, which vanish when this lease
   * ends. Each write sets the owner of its entry anew, so an entry that is written without this
   * view stays. After the cluster has ended the lease, the writes throw a
   * {@link LockOwnershipLostException}.
   *
   * <p>When leases end, 1,000 entries vanish at once, and 1,000 more about every 20 ms.
   *
   * @throws IllegalArgumentException if the lease belongs to other {@link Structures}
   */
  public ReplicatedMap<V> withOwner(ProcessLease lease) {
    long owner = requireNonNull(lease, "lease").fenceIn(session);
    return new ReplicatedMap<>(
        session, name, values, new WriteTerms(terms.fence(), terms.ttlMillis(), owner));
  }

  /**
   * Keeps an entry in this map for as long as this process lives. The call does not block, and also
   * works while the cluster is unavailable. {@link Registration#whenReady} tells when the entry is
   * written.
   *
   * @throws IllegalStateException in a view with a token, a time to live or an owner, or if the
   *     {@link Structures} are closed
   */
  public Registration<V> register(String key, V value) {
    if (!terms.equals(WriteTerms.NONE)) {
      throw new IllegalStateException(
          "register does not work with withFence, withTtl or withOwner: use the map itself");
    }
    return new Registration<>(
        RegisteredEntry.start(session.registrations(), new MapKey(name, key), encode(value)),
        this::encode);
  }

  /** Begins one write over several keys, with the token, time to live and owner of this view. */
  public MapTransaction<V> transaction() {
    return new MapTransaction<>(session, name, terms, this::encode);
  }

  /** Returns the value of a key, or null. */
  public @Nullable V get(String key) {
    return getVersioned(key).value();
  }

  /** Returns the value of a key or null, without blocking. */
  public CompletableFuture<@Nullable V> getAsync(String key) {
    return getVersionedAsync(key).thenApply(Versioned::value);
  }

  /** Returns the value and the version of a key, for {@link #compareAndSet} and {@link #watch}. */
  public Versioned<V> getVersioned(String key) {
    return session.read(lookup(key), this::versioned).await();
  }

  /** Works like {@link #getVersioned}, without blocking. */
  public CompletableFuture<Versioned<V>> getVersionedAsync(String key) {
    return session.read(lookup(key), this::versioned).async();
  }

  /**
   * Returns all entries whose keys begin with a prefix, as one consistent state. The result is
   * sorted by its keys, and cannot be modified.
   *
   * @param prefix an empty string for the whole map
   * @throws LimitExceededException beyond 10,000 entries, or 1 MiB of keys and values
   */
  public Map<String, Versioned<V>> getByPrefix(String prefix) {
    return readPrefix(prefix).await();
  }

  /** Works like {@link #getByPrefix}, without blocking. */
  public CompletableFuture<Map<String, Versioned<V>>> getByPrefixAsync(String prefix) {
    return readPrefix(prefix).async();
  }

  /** Returns whether a key has a value. */
  public boolean containsKey(String key) {
    return session
        .read(new Question.Contains(new MapKey(name, key)), Result::isYes)
        .await();
  }

  /** Returns the number of entries. */
  public int size() {
    return session.read(new Question.Size(name), size -> (int) size.number()).await();
  }

  /**
   * Returns a page of the keys, in the order of {@link String#compareTo}.
   *
   * @param after the last key of the previous page, or an empty string for the first page
   * @param limit the largest number of keys, 1 to 1,000
   */
  public List<String> keys(String after, int limit) {
    requireNonNull(after, "after");
    return session.read(new Question.Keys(name, after, limit), Result::texts).await();
  }

  /** Sets the value of a key, and returns the previous one or null. */
  public @Nullable V put(String key, V value) {
    return exchange(key, Condition.ALWAYS, encode(value)).await().value();
  }

  /** Sets the value of a key with a {@linkplain #withTtl time to live}; see {@link #put}. */
  public @Nullable V put(String key, V value, Duration ttl) {
    return withTtl(ttl).put(key, value);
  }

  /** Sets the value of a key. Unlike {@link #put}, it does not fetch the previous value. */
  public void set(String key, V value) {
    var _ = write(key, Condition.ALWAYS, encode(value)).await();
  }

  /** Works like {@link #set}, without blocking. */
  public CompletableFuture<Void> setAsync(String key, V value) {
    return write(key, Condition.ALWAYS, encode(value)).async().thenAccept(written -> {});
  }

  /** Sets the value of a key that has none. Returns null then, and otherwise the present value. */
  public @Nullable V putIfAbsent(String key, V value) {
    return exchange(key, Condition.ABSENT, encode(value)).await().value();
  }

  /** Works like {@link #putIfAbsent}, without blocking. */
  public CompletableFuture<@Nullable V> putIfAbsentAsync(String key, V value) {
    return exchange(key, Condition.ABSENT, encode(value)).async().thenApply(Versioned::value);
  }

  /** Sets the value of a key that has one. Returns the previous value, or null if it had none. */
  public @Nullable V replace(String key, V value) {
    return exchange(key, Condition.PRESENT, encode(value)).await().value();
  }

  /** Sets the value of a key if it has the expected one, and returns whether it had. */
  public boolean replace(String key, V expected, V value) {
    return write(key, Condition.hasValue(encode(expected)), encode(value)).await();
  }

  /**
   * Sets or removes the value of a key if the key still has the expected version, or is absent as
   * expected. Returns whether it did.
   *
   * @param value the new value, or null to remove the key
   */
  public boolean compareAndSet(String key, Versioned<V> expected, @Nullable V value) {
    return swap(key, expected, value).await();
  }

  /** Works like {@link #compareAndSet}, without blocking. */
  public CompletableFuture<Boolean> compareAndSetAsync(
      String key, Versioned<V> expected, @Nullable V value) {
    return swap(key, expected, value).async();
  }

  /** Removes a key, and returns its value or null. */
  public @Nullable V remove(String key) {
    return exchange(key, Condition.ALWAYS, null).await().value();
  }

  /** Removes a key if it has the expected value, and returns whether it had. */
  public boolean remove(String key, V expected) {
    return write(key, Condition.hasValue(encode(expected)), null).await();
  }

  /** Removes a key without fetching its value, and returns whether it had one. */
  public boolean delete(String key) {
    return write(key, Condition.PRESENT, null).await();
  }

  /** Works like {@link #delete}, without blocking. */
  public CompletableFuture<Boolean> deleteAsync(String key) {
    return write(key, Condition.PRESENT, null).async();
  }

  /**
   * Waits until a key has another version than the known one. No change is missed, also not one
   * before this call or a key that came and went. But the result is only the newest state.
   *
   * @param version a {@link Versioned#version} of this key
   * @return completes with the state of the key, or empty at the timeout. Cancel it to end the
   *     wait.
   */
  public CompletableFuture<Optional<Versioned<V>>> watch(
      String key, long version, Duration timeout) {
    requireNonNull(timeout, "timeout");
    return session.watch(new Question.Watch(lookup(key), version), timeout, this::versioned);
  }

  /**
   * Tells a listener the present state of a key, and then its state after each change, across
   * outages. Changes in quick succession may cause only one call, with the newest state.
   *
   * @param listener runs on a thread for callbacks, one call at a time. Its exceptions are logged.
   * @throws LimitExceededException if the {@link Structures} have 131,072 listeners, or 2,048 in a
   *     remote process. On a server, the limit is one for each 512 bytes of {@code maxPendingBytes}
   *     if that is more.
   */
  public Subscription addListener(String key, Consumer<Versioned<V>> listener) {
    requireNonNull(listener, "listener");
    return new QueryListener(
            session.listeners(), lookup(key), state -> listener.accept(versioned(state)))
        .start();
  }

  /**
   * Tells a listener each present entry whose key begins with a prefix, and then each such key that
   * is written, removed or has expired, across outages. It always ends at the newest state of each
   * key, and may skip the states before it, also a key that came and went.
   *
   * <p>A write is sent only to the processes that listen to it. A listener shares the watch of an
   * earlier one whose prefix covers its own, and keeps that watch when the other is closed. If a
   * process listens to more than 16 separate prefixes, it may fetch all changes of a map of which
   * it has more than four. Each server remembers about the last 50,000 changed keys of all maps, or
   * fewer if the keys are long. If the listener has missed more, or a server has restored a
   * snapshot, the entries are listed again, and the listener learns the differences. The process
   * keeps the keys in memory for that, once for each listener.
   *
   * @param prefix an empty string for the whole map
   * @param listener gets a key and its state, which is absent after a removal or an expiry. It runs
   *     on a thread for callbacks, one call at a time. Its exceptions are logged.
   * @throws LimitExceededException like {@link #addListener}, as which it counts once
   */
  public Subscription addPrefixListener(String prefix, BiConsumer<String, Versioned<V>> listener) {
    Bounds.keyOrEmpty(requireNonNull(prefix, "prefix"));
    requireNonNull(listener, "listener");
    return new PrefixSubscription(
            session.listeners(),
            session.feeds(),
            name,
            prefix,
            key -> listener.accept(key.key(), versioned(key.value(), key.version())))
        .start();
  }

  /** Returns the name, in a form that may change. */
  @Override
  public String toString() {
    return "ReplicatedMap[" + name + "]";
  }

  private Request<Boolean> swap(String key, Versioned<V> expected, @Nullable V value) {
    Condition condition = requireNonNull(expected, "expected").isPresent()
        ? Condition.hasVersion(expected.version())
        : Condition.ABSENT;
    return write(key, condition, value == null ? null : encode(value));
  }

  private Request<Boolean> write(String key, Condition condition, @Nullable Bytes value) {
    return session.command(
        terms.write(new MapKey(name, key), condition, value, /* returnsPrevious= */ false),
        Result::isYes);
  }

  private Request<Versioned<V>> exchange(String key, Condition condition, @Nullable Bytes value) {
    return session.command(
        terms.write(new MapKey(name, key), condition, value, /* returnsPrevious= */ true),
        this::versioned);
  }

  private Request<Map<String, Versioned<V>>> readPrefix(String prefix) {
    return session.read(new Question.AllEntries(name, requireNonNull(prefix, "prefix")), page -> {
      Map<String, Versioned<V>> entries = new LinkedHashMap<>();
      for (Page.Key key : Page.keysIn(requireNonNull(page.value()))) {
        entries.put(key.key(), versioned(key.value(), key.version()));
      }
      return Collections.unmodifiableMap(entries);
    });
  }

  private Question lookup(String key) {
    return new Question.Lookup(new MapKey(name, key));
  }

  private Versioned<V> versioned(Result result) {
    return versioned(result.value(), result.number());
  }

  private Versioned<V> versioned(@Nullable Bytes value, long version) {
    return new Versioned<>(
        value == null ? null : requireNonNull(values.decode(value), "the codec has returned null"),
        version);
  }

  private Bytes encode(V value) {
    Bytes bytes = requireNonNull(
        values.encode(requireNonNull(value, "value")), "the codec has returned null");
    if (bytes.size() > Bounds.MAX_VALUE_BYTES) {
      throw new LimitExceededException(
          "the value has " + bytes.size() + " bytes, and the limit is " + Bounds.MAX_VALUE_BYTES);
    }
    return bytes;
  }
}
