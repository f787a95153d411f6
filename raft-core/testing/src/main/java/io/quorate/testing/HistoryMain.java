// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import io.quorate.testing.history.Action;
import io.quorate.testing.history.Action.Add;
import io.quorate.testing.history.Action.Append;
import io.quorate.testing.history.Action.CompareAndSet;
import io.quorate.testing.history.Action.Read;
import io.quorate.testing.history.Action.Write;
import io.quorate.testing.history.History;
import io.quorate.testing.history.HistoryFile;
import io.quorate.testing.history.HistoryFormatException;
import io.quorate.testing.history.LinearizabilityChecker;
import io.quorate.testing.history.Operation;
import io.quorate.testing.history.SequentialModel;
import io.quorate.testing.history.Verdict;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks from the command line whether a {@linkplain HistoryFile history file} is linearizable:
 *
 * <pre>{@code
 * java -cp … io.quorate.testing.HistoryMain FILE [--model register|cas|list|counter] [--steps N]
 * }</pre>
 *
 * <p>Without {@code --model}, it uses the first model that supports all operations of the file.
 *
 * <p>Exit codes:
 *
 * <ul>
 *   <li>0: the history is linearizable.
 *   <li>1: the history is not linearizable. The output shows the longest possible order.
 *   <li>2: the arguments or the file are wrong.
 *   <li>3: undecided, because the search needs more than {@code --steps}.
 * </ul>
 */
public final class HistoryMain {
  private static final String USAGE =
      "usage: HistoryMain FILE [--model register|cas|list|counter] [--steps N]";

  /** A model with its name and its operations. */
  private record Model(
      String name, SequentialModel<?> model, List<Class<? extends Action>> actions) {
    boolean supports(Operation operation) {
      return actions.contains(operation.input().getClass());
    }
  }

  private static final List<Model> MODELS = List.of(
      new Model("register", SequentialModel.register(), List.of(Read.class, Write.class)),
      new Model(
          "cas",
          SequentialModel.casRegister(),
          List.of(Read.class, Write.class, CompareAndSet.class)),
      new Model("list", SequentialModel.list(), List.of(Read.class, Append.class)),
      new Model("counter", SequentialModel.counter(), List.of(Read.class, Add.class)));

  private HistoryMain() {}

  /** Checks the file and exits. */
  public static void main(String[] arguments) {
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    PrintStream errors = new PrintStream(System.err, true, StandardCharsets.UTF_8);
    System.exit(run(List.of(arguments), out, errors));
  }

  /** Checks the file and returns the exit code. */
  static int run(List<String> arguments, PrintStream out, PrintStream errors) {
    Path file = null;
    Model model = null;
    long steps = LinearizabilityChecker.DEFAULT_STEPS;
    Deque<String> rest = new ArrayDeque<>(arguments);
    try {
      while (!rest.isEmpty()) {
        String argument = rest.remove();
        if (argument.equals("--model") && !rest.isEmpty()) {
          model = modelNamed(rest.remove());
        } else if (argument.equals("--steps") && !rest.isEmpty()) {
          steps = stepsNamed(rest.remove());
        } else if (argument.equals("--model") || argument.equals("--steps")) {
          throw new IllegalArgumentException(argument + " needs a value");
        } else if (argument.startsWith("-") || file != null) {
          throw new IllegalArgumentException("unexpected argument " + argument);
        } else {
          file = Path.of(argument);
        }
      }
    } catch (IllegalArgumentException e) {
      errors.println(e.getMessage() + "; " + USAGE);
      return 2;
    }
    if (file == null) {
      errors.println(USAGE);
      return 2;
    }
    return check(file, model, steps, out, errors);
  }

  private static Model modelNamed(String name) {
    return MODELS.stream()
        .filter(model -> model.name.equals(name))
        .findAny()
        .orElseThrow(() -> new IllegalArgumentException("unknown model " + name));
  }

  private static long stepsNamed(String number) {
    long steps = number.matches("[0-9]{1,18}") ? Long.parseLong(number) : 0;
    if (steps == 0) {
      throw new IllegalArgumentException("--steps " + number + " is not a positive number");
    }
    return steps;
  }

  private static int check(
      Path file, @Nullable Model chosen, long steps, PrintStream out, PrintStream errors) {
    History history;
    try (BufferedReader text = Files.newBufferedReader(file)) {
      history = HistoryFile.read(text);
    } catch (HistoryFormatException e) {
      out.println("ERROR " + file + ":" + e.line() + ": " + e.getMessage());
      return 2;
    } catch (CharacterCodingException _) {
      out.println("ERROR " + file + ": not UTF-8");
      return 2;
    } catch (NoSuchFileException _) {
      errors.println("cannot read " + file + ": there is no such file");
      return 2;
    } catch (IOException e) {
      errors.println("cannot read " + file + ": " + e.getMessage());
      return 2;
    }
    if (history.operations().isEmpty()) {
      out.println("ERROR " + file + ": no operation");
      return 2;
    }
    List<Model> candidates = chosen != null ? List.of(chosen) : MODELS;
    for (Model model : candidates) {
      if (history.operations().stream().allMatch(model::supports)) {
        return judge(history, LinearizabilityChecker.of(model.model).withMaxSteps(steps), out);
      }
    }
    out.println("ERROR " + file + ": no model supports all operations; tried "
        + candidates.stream().map(Model::name).collect(Collectors.joining(", ")));
    return 2;
  }

  private static int judge(History history, LinearizabilityChecker checker, PrintStream out) {
    List<Operation> operations = history.operations();
    long keys = operations.stream().map(Operation::key).distinct().count();
    Verdict verdict = checker.check(history);
    if (verdict instanceof Verdict.Linearizable) {
      out.println("linearizable: " + operations.size() + " operations, " + keys + " keys");
      return 0;
    } else if (verdict instanceof Verdict.Undecided undecided) {
      out.println("undecided: key " + undecided.key() + " after " + undecided.steps() + " steps");
      return 3;
    }
    out.println(verdict);
    out.println(operations.size() + " operations, " + keys + " keys");
    return 1;
  }
}
