// SPDX-License-Identifier: Apache-2.0
/**
 * Text from and for people: typed values, the logger, and explained errors of files. Only Quorate's
 * modules use this package. It uses no other package of Quorate, and runs on any thread.
 */
@NullMarked
package io.quorate.text;

import org.jspecify.annotations.NullMarked;
