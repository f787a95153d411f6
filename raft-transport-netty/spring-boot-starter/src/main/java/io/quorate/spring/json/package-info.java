// SPDX-License-Identifier: Apache-2.0
/**
 * The starter's way to the format of {@code raft-json}. It is no part of the API, but releases have
 * published these classes, so their methods stay.
 */
@NullMarked
package io.quorate.spring.json;

import org.jspecify.annotations.NullMarked;
