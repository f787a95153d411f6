// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.directory;

import io.quorate.cli.console.ArgumentConverters;
import io.quorate.cli.console.Output;
import io.quorate.cli.console.ProgressBar;
import io.quorate.cli.console.UsageException;
import io.quorate.model.Bytes;
import io.quorate.model.UnknownFormatException;
import io.quorate.rehearsal.Rehearsal;
import io.quorate.rehearsal.RehearsalProblem;
import io.quorate.rehearsal.RehearsalReport;
import io.quorate.rehearsal.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code rehearse}. */
@Command(
    name = "rehearse",
    sortOptions = false,
    description = {
      "Replays stored data through two releases of an application, and names the first entry at"
          + " which they differ. Changes no data.",
      "A NAME is a class, or Class#member for a static field or method, such as Codec#utf8. An application of the Spring Boot starter needs no names."
    })
public final class RehearseCommand implements Callable<Integer> {
  private static final int PERCENT = 100;

  @Parameters(paramLabel = "DATA", description = "Copy of a data directory, or a backup.")
  private Path data;

  @Option(
      names = "--old",
      required = true,
      paramLabel = "CLASSPATH",
      description = "Release that has written the data, with Quorate and all libraries, such as"
          + " 'app.jar:lib/*' or the jar of a Spring Boot application.")
  private String oldClassPath;

  @Option(
      names = "--new",
      paramLabel = "CLASSPATH",
      description = "Release that is to replace it. Without this option, the old release runs"
          + " twice, which finds code that is not deterministic.")
  private @Nullable String newClassPath;

  @Option(
      names = "--state-machine",
      paramLabel = "NAME",
      description = "Creates an empty state machine, without parameters or from a Path.")
  private String stateMachine = "";

  @Option(names = "--codec", paramLabel = "NAME", description = "Codec of the commands.")
  private String codec = "";

  @Option(
      names = "--result-codec",
      paramLabel = "NAME",
      description = "Codec of the results, to compare them by their bytes.")
  private String resultCodec = "";

  @Option(
      names = "--new-state-machine",
      paramLabel = "NAME",
      description = "Its name in the new release, if that differs.")
  private String newStateMachine = "";

  @Option(names = "--new-codec", paramLabel = "NAME", description = "The same for the codec.")
  private String newCodec = "";

  @Option(
      names = "--new-result-codec",
      paramLabel = "NAME",
      description = "The same for the codec of the results.")
  private String newResultCodec = "";

  @Option(
      names = "--new-command",
      paramLabel = "TEXT",
      description = "Sample of a command that only the new release knows, in UTF-8. Repeatable.")
  private List<String> newCommands = new ArrayList<>();

  @Option(
      names = "--new-command-file",
      paramLabel = "FILE",
      description = "File with the bytes of such a sample. Repeatable.")
  private List<Path> newCommandFiles = new ArrayList<>();

  @Option(
      names = "--accept-new-digest",
      description = "Accepts another digest() in the new release, which raises digestVersion.")
  private boolean acceptsNewDigest;

  @Option(
      names = "--backup",
      paramLabel = "FILE",
      description = "Begins with this backup, and continues with the log of DATA.")
  private @Nullable Path backup;

  @Option(
      names = "--group",
      paramLabel = "N",
      description = "Group id. Default: that of the backup, the only one, or 0.")
  private @Nullable Long group;

  @Option(
      names = "--checkpoints",
      paramLabel = "N",
      description =
          "Number of entries at which snapshots are tested. Default: 8, and as many more as fit into --checkpoint-time.")
  private @Nullable Integer checkpoints;

  @Option(
      names = "--checkpoint-time",
      paramLabel = "TIME",
      converter = ArgumentConverters.Timeout.class,
      description = "Time for further checkpoints. Default: 30s, or none with --checkpoints.")
  private @Nullable Long checkpointMillis;

  @Option(
      names = "--patience",
      paramLabel = "TIME",
      converter = ArgumentConverters.Timeout.class,
      description = "Time that a release may take without progress. Default: 60s.")
  private @Nullable Long stallTimeoutMillis;

  @Option(
      names = "--jvm-option",
      paramLabel = "OPTION",
      description = "Option for both JVMs, such as --jvm-option=-Xmx8g. Repeatable.")
  private List<String> jvmOptions = new ArrayList<>();

  @Option(
      names = "--old-java-home",
      paramLabel = "DIR",
      description = "JDK of the old release. Default: that of this tool.")
  private @Nullable Path oldJavaHome;

  @Option(names = "--new-java-home", paramLabel = "DIR", description = "JDK of the new release.")
  private @Nullable Path newJavaHome;

  @Mixin
  private final Output output = new Output();

  private int percent;

  @Override
  public Integer call() throws IOException {
    RehearsalReport report;
    try (ProgressBar bar = output.progress("Replaying", PERCENT)) {
      Release old = release(oldClassPath, oldJavaHome)
          .stateMachine(stateMachine)
          .codec(codec)
          .resultCodec(resultCodec);
      Release next = (newClassPath == null
              ? release(oldClassPath, newJavaHome == null ? oldJavaHome : newJavaHome)
              : release(newClassPath, newJavaHome))
          .stateMachine(newStateMachine)
          .codec(newCodec)
          .resultCodec(newResultCodec);
      report = rehearsal()
          .onProgress(fraction -> {
            for (; percent < (int) (fraction * PERCENT); percent++) {
              bar.step();
            }
          })
          .run(old, next);
    } catch (IllegalArgumentException e) {
      if (UnknownFormatException.isCauseOf(e)) {
        throw e;
      }
      throw new UsageException(String.valueOf(e.getMessage()));
    }
    output.print(json(report), report.toString());
    return report.isSame() ? 0 : 1;
  }

  private Release release(String classPath, @Nullable Path javaHome) {
    if (classPath.isBlank()) {
      throw new UsageException("the class path of a release is empty");
    }
    Release release = Release.of(classPath).jvmOptions(jvmOptions.toArray(String[]::new));
    return javaHome == null ? release : release.javaHome(javaHome);
  }

  private Rehearsal rehearsal() throws IOException {
    // In CI, a mistyped path must not look like a faulty release.
    for (Path path : backup == null ? List.of(data) : List.of(data, backup)) {
      if (Files.notExists(path)) {
        throw new UsageException(path + " does not exist");
      }
    }
    Rehearsal rehearsal = Rehearsal.of(data);
    if (backup != null) {
      if (Files.isRegularFile(data)) {
        throw new UsageException("with --backup, DATA must be a data directory");
      }
      rehearsal.backup(backup);
    }
    if (group != null) {
      rehearsal.group(group);
    }
    if (acceptsNewDigest) {
      rehearsal.acceptNewDigest();
    }
    if (checkpoints != null) {
      rehearsal.checkpoints(checkpoints);
    }
    if (checkpointMillis != null) {
      rehearsal.checkpointTime(Duration.ofMillis(checkpointMillis));
    }
    if (stallTimeoutMillis != null) {
      rehearsal.patience(Duration.ofMillis(stallTimeoutMillis));
    }
    newCommands.forEach(text -> rehearsal.newCommand(Bytes.utf8(text)));
    for (Path file : newCommandFiles) {
      rehearsal.newCommand(Bytes.wrap(Files.readAllBytes(file)));
    }
    return rehearsal;
  }

  private static Map<String, ?> json(RehearsalReport report) {
    return new TreeMap<>(Map.of(
        "same", report.isSame(),
        "group", report.group(),
        "startIndex", report.startIndex(),
        "lastIndex", report.lastIndex(),
        "commands", report.commands(),
        "checkpoints", report.checkpoints(),
        "problems", report.problems().stream().map(RehearseCommand::json).toList(),
        "notes", report.notes()));
  }

  private static Map<String, ?> json(RehearsalProblem problem) {
    return new TreeMap<>(Map.of(
        "kind", problem.kind(),
        "index", problem.index(),
        "term", problem.term(),
        "time", problem.time(),
        "version", problem.version(),
        "reason", problem.reason(),
        "command", problem.command(),
        "expected", problem.expected(),
        "actual", problem.actual()));
  }
}
