// SPDX-License-Identifier: Apache-2.0
/**
 * The stored JSON format behind {@code JsonCodec}, {@code JsonStateMachine} and typed services. It
 * is no part of the API. Its classes run on the caller's thread, and use Jackson 2 and reflection.
 * The rules of the format are in {@code docs/use/json.md}.
 */
@NullMarked
package io.quorate.json.format;

import org.jspecify.annotations.NullMarked;
