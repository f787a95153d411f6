// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import org.jspecify.annotations.Nullable;

/**
 * A task that runs only on the leader (a cluster singleton), such as one that sends the changes to
 * another system. See {@link RaftNode#whileLeader}.
 *
 * @param <C> type of the commands
 * @param <R> type of the results
 */
@FunctionalInterface
public interface LeaderService<C, R> {
  /**
   * Starts the service on a server that leads. The state machine of this server has already applied
   * everything from earlier terms.
   *
   * <p>This method may take long and may wait for futures of the node, because it runs on a thread
   * of its own. If the leadership ends meanwhile, the library closes the service as soon as this
   * method has returned it.
   *
   * @return the running service, or null if there is nothing to close
   * @throws Exception if the service cannot start. The library calls this method again after a
   *     pause of up to 2 s, as long as the leadership lasts, and reports the finding
   *     {@code leader-service} meanwhile. So release what a failed start has acquired.
   */
  @Nullable
  AutoCloseable start(Leadership<C, R> leadership) throws Exception;

  /** Ends the use of a {@link LeaderService}. */
  interface Registration extends AutoCloseable {
    /**
     * Closes the service if it is running, and never starts it again. This method does not wait
     * until the service is closed.
     */
    @Override
    void close();
  }
}
