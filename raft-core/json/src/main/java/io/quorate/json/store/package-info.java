// SPDX-License-Identifier: Apache-2.0
/**
 * The tracked collections of a typed state. The application sees a <em>shell</em>, which is a
 * subclass of the JDK's class. It passes each call to a <em>view</em>, which has the behaviour of
 * that class. The content is in a {@code Store}, which tells its {@code Owner} what it hands out
 * and when it changes.
 *
 * <p>Runs on the thread that applies commands, except for the forks of a store, and uses only the
 * JDK. Design: {@code docs/design/typed-commands.md}.
 */
@NullMarked
package io.quorate.json.store;

import org.jspecify.annotations.NullMarked;
