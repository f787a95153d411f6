// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.console;

import io.quorate.model.NodeId;
import io.quorate.model.internal.Parse;
import io.quorate.text.UserInput;
import io.quorate.text.UserPathParser;
import io.quorate.transport.netty.NodeAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Stack;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

/** The conversion of arguments by the library's parsers. */
public final class ArgumentConverters {
  private ArgumentConverters() {}

  public static CommandLine register(CommandLine line) {
    UserPathParser paths = new UserPathParser(
        ArgumentConverters::isInUse, warning -> line.getErr().println("Warning: " + warning));
    ITypeConverter<Long> longs = by(UserInput::number);
    ITypeConverter<Integer> ints = by(ArgumentConverters::smallNumber);
    return line.registerConverter(NodeId.class, by(Parse::nodeId))
        .registerConverter(long.class, longs)
        .registerConverter(Long.class, longs)
        .registerConverter(int.class, ints)
        .registerConverter(Integer.class, ints)
        .registerConverter(Path.class, by(text -> paths.parse(pathText(text))));
  }

  /**
   * Runs a check of the library, whose refusal is a {@link UsageException} in the named argument.
   */
  public static <T> T checked(String name, Supplier<T> check) {
    try {
      return check.get();
    } catch (IllegalArgumentException e) {
      throw new UsageException(name + ": " + e.getMessage());
    }
  }

  private static <T> ITypeConverter<T> by(Function<String, T> parser) {
    return text -> {
      try {
        return parser.apply(text);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    };
  }

  private static int smallNumber(String text) {
    long number = UserInput.number(text);
    if (number > Integer.MAX_VALUE) {
      throw UserInput.mistake(text, "is too large");
    }
    return (int) number;
  }

  /** An empty path comes from an unset variable, and would mean the working directory. */
  private static String pathText(String text) {
    if (UserInput.strip(text).isEmpty()) {
      throw new IllegalArgumentException("the path is empty");
    }
    return text.replaceFirst("[\r\n]+$", "");
  }

  /** An empty directory proves nothing, because a container's runtime creates what is missing. */
  private static boolean isInUse(Path path) {
    String[] names = path.toFile().list();
    return names == null ? Files.exists(path) : names.length > 0;
  }

  /** Parses the path of something that is only read, so that an existing one is the right one. */
  public static Path existingPath(String text) {
    return new UserPathParser(Files::exists, warning -> {}).parse(text);
  }

  /** A file to write. An odd name is better than no backup, so it only causes a warning. */
  public static final class NewFile implements IParameterConsumer {
    @Override
    public void consumeParameters(Stack<String> rest, ArgSpec parameter, CommandSpec command) {
      try {
        parameter.setValue(parse(pathText(rest.pop()), command.commandLine()));
      } catch (IllegalArgumentException e) {
        throw new ParameterException(
            command.commandLine(),
            "Invalid value for " + parameter.paramLabel() + ": " + e.getMessage());
      }
    }

    private static Path parse(String text, CommandLine line) {
      try {
        return new UserPathParser(Files::exists, warning -> {}).parseWithHash(text);
      } catch (IllegalArgumentException doubt) {
        Path file = Path.of(text);
        Path directory = file.toAbsolutePath().getParent();
        if (directory == null || !Files.isDirectory(directory)) {
          throw doubt;
        }
        line.getErr().println("Warning: " + doubt.getMessage() + ". Quorate uses that name.");
        return file;
      }
    }
  }

  /** A timeout in milliseconds. A number without a unit means seconds. */
  public static final class Timeout implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) throws Exception {
      Duration time = by(typed -> Parse.duration(typed, ChronoUnit.SECONDS)).convert(text);
      if (time.toMillis() == 0 || time.compareTo(Duration.ofDays(1)) > 0) {
        throw new TypeConversionException("the timeout must be from 1ms to 1d");
      }
      return time.toMillis();
    }
  }

  /** A time of up to a year. A number without a unit means seconds. */
  public static final class Time implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) throws Exception {
      Duration time = by(typed -> Parse.duration(typed, ChronoUnit.SECONDS)).convert(text);
      if (time.isNegative() || time.compareTo(Duration.ofDays(365)) > 0) {
        throw new TypeConversionException("the time must be from 0 to 365d");
      }
      return time;
    }
  }

  /** The address of one server. */
  public static final class Address implements ITypeConverter<String> {
    @Override
    public String convert(String text) throws Exception {
      return by(typed -> NodeAddress.parseList(NodeAddress.of(typed).toString()).get(0))
          .convert(text);
    }
  }

  /** Seeds, which are checked together if the option repeats. */
  public static final class Seeds implements IParameterConsumer {
    private String typed = "";

    @Override
    public void consumeParameters(Stack<String> rest, ArgSpec option, CommandSpec command) {
      typed += (typed.isEmpty() ? "" : ",") + (rest.isEmpty() ? "" : rest.pop());
      try {
        Map<NodeId, String> seeds = NodeAddress.parseSeeds(typed);
        option.setValue(seeds);
      } catch (IllegalArgumentException e) {
        throw new ParameterException(command.commandLine(), "--seeds: " + e.getMessage(), e);
      }
    }
  }
}
