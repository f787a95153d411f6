// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import io.quorate.runtime.backpressure.ByteBudget;
import io.quorate.runtime.metrics.CommandMeter;

/** The memory that proposed commands may take, and the meter for their outcomes. */
public record CommandAccount(ByteBudget budget, CommandMeter meter) {}
