// SPDX-License-Identifier: Apache-2.0
/**
 * The stored JSON format behind {@code JsonCodec} and {@code JsonStateMachine}. Those classes and
 * their twins in the Spring Boot starter reach it through {@code StoredJson} and
 * {@code StoredState}. It is no part of the API. Its classes run on the caller's thread, and use
 * Jackson 2 and reflection. The rules of the format are in {@code docs/use/json.md}.
 */
@NullMarked
package io.quorate.json.format;

import org.jspecify.annotations.NullMarked;
