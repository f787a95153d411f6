// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static java.util.stream.Collectors.joining;

import io.quorate.fixtures.ClassLocation;
import java.io.File;
import java.util.stream.Stream;

/** The jars that a program of this module needs in another process. */
final class Libraries {
  private Libraries() {}

  /** Returns their path, with the jars or folders of some further classes. */
  static String with(String... classes) {
    Stream<String> always = Stream.of(
        "io.quorate.json.TypedService",
        "io.quorate.RaftNode",
        "org.slf4j.Logger",
        "com.fasterxml.jackson.annotation.JsonProperty",
        "com.fasterxml.jackson.core.JsonFactory",
        "com.fasterxml.jackson.databind.ObjectMapper",
        "com.fasterxml.jackson.datatype.jdk8.Jdk8Module",
        "com.fasterxml.jackson.datatype.jsr310.JavaTimeModule",
        "com.fasterxml.jackson.module.paramnames.ParameterNamesModule");
    return Stream.concat(Stream.of(classes), always)
        .map(type -> ClassLocation.of(type).toString())
        .collect(joining(File.pathSeparator));
  }
}
