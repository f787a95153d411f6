// SPDX-License-Identifier: Apache-2.0
/** The servers and the network of an {@code ApplicationCluster}, which run on real threads. */
@NullMarked
package io.quorate.testing.application;

import org.jspecify.annotations.NullMarked;
