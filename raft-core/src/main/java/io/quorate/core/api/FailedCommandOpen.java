// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

import io.quorate.model.NodeId;
import java.util.List;

/**
 * A command on which the leader has failed, and which another server may have acknowledged. The
 * cluster applies nothing until such a server answers, or until an operator decides.
 *
 * <p>Design: {@code docs/design/commands.md}.
 *
 * @param reason text of the leader's exception
 * @param missing servers whose opinion the leader needs
 */
public record FailedCommandOpen(long index, String reason, List<NodeId> missing) {}
