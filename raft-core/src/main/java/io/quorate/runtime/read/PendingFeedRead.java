// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.read;

import io.quorate.Changes;
import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.OverloadedException;
import io.quorate.RaftException;
import io.quorate.ReadTimeoutException;
import io.quorate.model.Bytes;
import io.quorate.model.internal.Cursor;
import io.quorate.runtime.backpressure.ByteBudget;
import io.quorate.runtime.request.CallbackExecutor;
import io.quorate.runtime.request.PendingRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A request for the applied commands after a cursor. If there is none at the deadline, the request
 * succeeds with an empty list.
 */
public final class PendingFeedRead<C> extends PendingRequest<Changes<C>> {
  /** Number of bytes that a request reserves. */
  public static final long WEIGHT = 256;

  /** Decodes the commands. Remote clients decode them, and share the list until then. */
  private final Function<List<Entry<Bytes>>, List<Entry<C>>> decoder;

  /** Worker for the codec and the callbacks of this application, or null for remote clients. */
  private final @Nullable CallbackExecutor callbacks;

  private final ByteBudget budget;

  /** The last entry that cannot contain the next command. */
  private volatile Cursor cursor;

  private PendingFeedRead(
      Cursor after,
      Function<List<Entry<Bytes>>, List<Entry<C>>> decoder,
      @Nullable CallbackExecutor callbacks,
      ByteBudget budget,
      long madeAt,
      long deadline) {
    super(madeAt, deadline);
    this.cursor = after;
    this.decoder = decoder;
    this.callbacks = callbacks;
    this.budget = budget;
  }

  /** Creates a request of this application. The budget has reserved {@link #WEIGHT} for it. */
  public static <C> PendingFeedRead<C> ofUser(
      Cursor after,
      Codec<C> codec,
      CallbackExecutor callbacks,
      ByteBudget budget,
      long madeAt,
      long deadline) {
    return new PendingFeedRead<>(
        after, commands -> decode(commands, codec), callbacks, budget, madeAt, deadline);
  }

  /** Creates a request of a remote client, which decodes the commands itself. */
  public static PendingFeedRead<Bytes> ofClient(
      Cursor after, ByteBudget budget, long madeAt, long deadline) {
    return new PendingFeedRead<>(after, commands -> commands, null, budget, madeAt, deadline);
  }

  Cursor cursor() {
    return cursor;
  }

  long next() {
    return cursor.index() + 1;
  }

  /** Notes that there are no commands up to this entry. */
  void moveTo(Cursor last) {
    cursor = last;
  }

  /**
   * Completes the request with these commands.
   *
   * @param bytes size of the commands. It counts until the application has decoded them.
   * @param after last entry that was read
   * @param overdraft permit to exceed the budget, because a single answer may be larger than it
   */
  void answer(List<Entry<Bytes>> commands, long bytes, Cursor after, Semaphore overdraft) {
    if (isEnded()) {
      return;
    }
    boolean fits = budget.take(bytes);
    if (!fits && !overdraft.tryAcquire()) {
      refuse(new OverloadedException("too many changes wait for the application"));
      return;
    }
    run(() -> {
      Changes<C> changes;
      try {
        changes = new Changes<>(decoder.apply(commands), after.index() + 1, after.toString());
      } catch (Throwable e) {
        fail(e);
        return;
      } finally {
        // The reader may ask again as soon as the request is complete.
        if (fits) {
          budget.giveBack(bytes);
        } else {
          overdraft.release();
        }
      }
      succeed(changes);
    });
  }

  /** Fails the request. The callbacks of this application run on the worker for them. */
  void refuse(RaftException reason) {
    run(() -> fail(reason));
  }

  private void run(Runnable completion) {
    if (callbacks == null) {
      completion.run();
    } else {
      callbacks.run(completion);
    }
  }

  private static <C> List<Entry<C>> decode(List<Entry<Bytes>> commands, Codec<C> codec) {
    List<Entry<C>> decoded = new ArrayList<>(commands.size());
    for (Entry<Bytes> entry : commands) {
      C command = codec.decode(entry.command().compact());
      decoded.add(new Entry<>(entry.index(), entry.term(), entry.time(), command, entry.version()));
    }
    return decoded;
  }

  @Override
  public void fail(Throwable failure) {
    if (failure instanceof ReadTimeoutException) {
      succeed(new Changes<>(List.of(), next(), cursor.toString()));
    } else {
      super.fail(failure);
    }
  }

  @Override
  protected RaftException timeout() {
    return new ReadTimeoutException((deadline - madeAt) / 1_000_000);
  }

  @Override
  protected void release(@Nullable Throwable failure) {
    budget.giveBack(WEIGHT);
  }
}
