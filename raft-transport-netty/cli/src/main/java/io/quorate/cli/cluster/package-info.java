// SPDX-License-Identifier: Apache-2.0
/**
 * The commands for a running cluster, which extend {@code ClusterCommand}. May use {@code status}
 * and {@code console}.
 */
@NullMarked
package io.quorate.cli.cluster;

import org.jspecify.annotations.NullMarked;
