// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.proposal.PendingProposal;

/**
 * A command that was not applied, because its session had ended, or because the log contains
 * another entry in its place.
 */
public record RejectedProposal(PendingProposal<?, ?> proposal) implements LoopTask {}
