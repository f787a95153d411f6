// SPDX-License-Identifier: Apache-2.0
/** The settings and the modules of Jackson that make up the stored format. */
@NullMarked
package io.quorate.json.format.mapper;

import org.jspecify.annotations.NullMarked;
