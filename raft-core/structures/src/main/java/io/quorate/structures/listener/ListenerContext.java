// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.listener;

import io.quorate.structures.request.Poller;
import io.quorate.structures.request.Scope;
import java.util.concurrent.Semaphore;

/** What the listeners of one session share. */
public record ListenerContext(
    Scope scope, Semaphore places, SharedWatches watches, SharedReads reads) {
  public ListenerContext(Scope scope) {
    this(
        scope,
        new Semaphore(scope.group().maxListeners()),
        new SharedWatches(new Poller(scope.group(), scope.scheduler())),
        new SharedReads(scope.group(), scope.scheduler()));
  }
}
