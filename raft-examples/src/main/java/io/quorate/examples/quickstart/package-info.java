// SPDX-License-Identifier: Apache-2.0
/** The quick start of the manual: a counter on three servers. */
@NullMarked
package io.quorate.examples.quickstart;

import org.jspecify.annotations.NullMarked;
