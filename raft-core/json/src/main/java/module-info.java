// SPDX-License-Identifier: Apache-2.0
import org.jspecify.annotations.NullMarked;

/** Commands, results and states as JSON; start at {@code io.quorate.json.TypedService}. */
@NullMarked
@SuppressWarnings("module") // The modules that it names are compiled after this one.
module io.quorate.json {
  requires transitive io.quorate;
  requires transitive com.fasterxml.jackson.databind;
  requires com.fasterxml.jackson.datatype.jdk8;
  requires com.fasterxml.jackson.datatype.jsr310;
  requires com.fasterxml.jackson.module.paramnames;
  requires static io.quorate.testing;
  requires static io.quorate.transport.netty;
  // It creates the copies of objects without their constructors.
  requires jdk.unsupported;
  requires org.slf4j;

  exports io.quorate.json;
  exports io.quorate.json.format to
      io.quorate.spring;

  // The test tools compare the states of two JsonStateMachines.
  opens io.quorate.json to
      io.quorate.testing;
  // Jackson creates the filter of unused values.
  opens io.quorate.json.format.mapper to
      com.fasterxml.jackson.databind;

  provides com.fasterxml.jackson.databind.Module with
      io.quorate.json.format.mapper.ModuleBinding;
}
