// SPDX-License-Identifier: Apache-2.0
/**
 * A replicated SQLite database; start at {@link io.quorate.sqlite.SqliteStateMachine}. The package
 * has no threads of its own, and uses only the API of Quorate and the driver.
 */
@NullMarked
package io.quorate.sqlite;

import org.jspecify.annotations.NullMarked;
