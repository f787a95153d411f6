// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.route;

import io.quorate.RaftStatus;
import io.quorate.transport.netty.link.ClientLink;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Asks servers for their status, without changing which one the client prefers. */
public interface Prober {
  /** Asks on this link. The receiver gets null unless a server of the client's group answers. */
  void probe(ClientLink link, Consumer<@Nullable RaftStatus> receiver);
}
