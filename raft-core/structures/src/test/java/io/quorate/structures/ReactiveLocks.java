// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import java.util.function.LongFunction;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The manual's recipe for Reactor. */
final class ReactiveLocks {
  private ReactiveLocks() {}

  static <T> Mono<T> withLock(LeasedLock lock, LongFunction<Mono<T>> workWithToken) {
    return Mono.usingWhen(
            Mono.fromFuture(lock::acquireAsync).doOnDiscard(LockHandle.class, LockHandle::close),
            handle -> workWithToken.apply(handle.getFence()),
            handle -> Mono.fromFuture(handle::releaseAsync, /* suppressCancel= */ true))
        .publishOn(Schedulers.boundedElastic());
  }
}
