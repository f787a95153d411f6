// SPDX-License-Identifier: Apache-2.0
/**
 * The kinds of {@code ExtensionMessage} that the core sends and reads. They are immutable values.
 */
@NullMarked
package io.quorate.message.extension;

import org.jspecify.annotations.NullMarked;
