// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.RaftNode;

/**
 * A bean that changes the builder of the application's node before the node starts, for example to
 * add a listener or to allow remote clients. Several customizers run in their {@code @Order}.
 *
 * @param <C> type of the commands
 * @param <R> type of the results
 */
@FunctionalInterface
public interface NodeCustomizer<C, R> {
  /** Changes the builder, which has the settings of the properties already. */
  void customize(RaftNode.Builder<C, R> node);
}
