// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.process;

import java.nio.file.Path;
import java.util.List;

/**
 * The facts that start a release.
 *
 * @param stateMachine name of the state machine, or an empty text for that of the starter
 * @param codec name of the codec, or an empty text for that of the starter or of a
 *     {@code TypedStateMachine}
 * @param resultCodec name of the codec, or an empty text if there is none
 */
public record LaunchOptions(
    List<String> classPath,
    Path javaHome,
    List<String> options,
    String stateMachine,
    String codec,
    String resultCodec) {}
