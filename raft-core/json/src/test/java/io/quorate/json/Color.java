// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

/** An enum with a constant that has a class of its own. */
enum Color {
  RED,
  GREEN {},
  BLUE
}
