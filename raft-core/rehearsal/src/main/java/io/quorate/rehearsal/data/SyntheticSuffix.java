// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.data;

import io.quorate.model.Bytes;
import java.util.List;

/**
 * An invented end of a {@link History}, in which the version of the commands has risen.
 *
 * @param rise the last index with the real version
 * @param logEnd the last index of the real log
 * @param commands the commands that follow it
 */
public record SyntheticSuffix(long rise, int version, long logEnd, List<Bytes> commands) {}
