// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.read;

import io.quorate.runtime.context.ApplierTask;
import java.util.List;

/** Queries that the state machine may answer now. */
public record ReadyReads(List<PendingRead<?>> reads) implements ApplierTask {}
