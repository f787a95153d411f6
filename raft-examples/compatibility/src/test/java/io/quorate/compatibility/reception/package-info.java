// SPDX-License-Identifier: Apache-2.0
/** The office together with lock handles and the listener of a map, which exist since preview 4. */
@NullMarked
package io.quorate.compatibility.reception;

import org.jspecify.annotations.NullMarked;
