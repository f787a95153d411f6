// SPDX-License-Identifier: Apache-2.0
/**
 * Backups, restores and forced configurations, which work with a running cluster or with a
 * directory. May use all other packages of the program.
 */
@NullMarked
package io.quorate.cli.recovery;

import org.jspecify.annotations.NullMarked;
