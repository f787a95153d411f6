// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.data;

import io.quorate.rehearsal.driver.Place;
import java.nio.file.Path;

/** A file in which the snapshot of a state machine begins at an offset. */
public record StateFile(Path path, long offset, Place place) {}
