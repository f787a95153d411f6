// SPDX-License-Identifier: Apache-2.0
/** Drives the page of {@code quorate ui} in Chromium, against servers in processes of their own. */
@NullMarked
package io.quorate.browser;

import org.jspecify.annotations.NullMarked;
