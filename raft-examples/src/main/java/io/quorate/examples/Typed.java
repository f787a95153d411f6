// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples;

import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Stack;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

/**
 * Connects picocli with the parsers of ids, times and addresses, so that a mistake ends with the
 * exit code 2.
 */
public final class Typed {
  private static final Pattern TIME = Pattern.compile("(\\d{1,9})(ms|s|m|h|)");

  private Typed() {}

  /** Returns the command line of a program, which knows ids and durations. */
  public static CommandLine commandLine(Object program) {
    return new CommandLine(program)
        .registerConverter(NodeId.class, text -> convert(text, NodeId::of))
        .registerConverter(Duration.class, text -> convert(text, Typed::positive));
  }

  private static <T> T convert(String text, Function<String, T> parser) {
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }

  /** Parses 500ms, 30s, 10m, 1h, a number of seconds, or the form PT30S. */
  private static Duration duration(String text) {
    Matcher time = TIME.matcher(text);
    if (!time.matches()) {
      return Duration.parse(text);
    }
    ChronoUnit unit = switch (time.group(2)) {
      case "ms" -> ChronoUnit.MILLIS;
      case "m" -> ChronoUnit.MINUTES;
      case "h" -> ChronoUnit.HOURS;
      default -> ChronoUnit.SECONDS;
    };
    return Duration.of(Long.parseLong(time.group(1)), unit);
  }

  private static Duration positive(String text) {
    Duration duration = duration(text);
    if (duration.toMillis() <= 0) {
      throw new IllegalArgumentException("the time must be at least 1ms");
    }
    return duration;
  }

  /** A time in milliseconds. A number without a unit means seconds. */
  public static final class Millis implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return Typed.convert(text, Typed::positive).toMillis();
    }
  }

  /** An address of the form {@code host:port}. */
  public static final class Address implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      return Typed.convert(text, NodeAddress::of).toString();
    }
  }

  /**
   * Servers such as {@code n1=alpha:7100, n2=beta:7100}. The option may repeat, and a later one
   * overrides the address of a server.
   */
  public static final class Servers implements IParameterConsumer {
    @Override
    public void consumeParameters(Stack<String> arguments, ArgSpec option, CommandSpec command) {
      Map<NodeId, String> earlier = option.getValue();
      Map<NodeId, String> all = new LinkedHashMap<>(earlier == null ? Map.of() : earlier);
      try {
        all.putAll(NodeAddress.parseSeeds(arguments.isEmpty() ? "" : arguments.pop()));
        option.setValue(all);
      } catch (IllegalArgumentException e) {
        throw new ParameterException(
            command.commandLine(), "Invalid servers: " + e.getMessage(), e);
      }
    }
  }
}
