// SPDX-License-Identifier: Apache-2.0
/** Tests with the frames and the files that earlier releases have written. */
@NullMarked
package io.quorate.transport.netty.formats;

import org.jspecify.annotations.NullMarked;
