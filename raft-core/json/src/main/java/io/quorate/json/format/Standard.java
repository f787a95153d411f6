// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

/** What counts when a value is compared with its copy from JSON. */
enum Standard {
  /** A command, a query or a result: its content and its order. */
  TRANSIT,

  /** A state: also how it behaves when it changes, and what it shares. */
  PLAIN,

  /** A typed state under the current rules, whose restore converts its collections. */
  TRACKED,

  /** A part of such a state, which is copied without the object that a back reference names. */
  NEW_VALUE
}
