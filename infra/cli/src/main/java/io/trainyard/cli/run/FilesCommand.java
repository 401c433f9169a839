package io.trainyard.cli.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.OutputFile;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.TransferProgressLine;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Table;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.facts.ScriptFacts;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.localcluster.script.SavedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trainyard files}: lists or downloads the files that the run of a script keeps. */
@Command(name = "files", mixinStandardHelpOptions = true)
public final class FilesCommand extends ClusterCommand {

  @Parameters(index = "0", paramLabel = "RUN", descriptionKey = "reference.run")
  private String run = "";

  @Parameters(index = "1..*", paramLabel = "NAME", descriptionKey = "names")
  private List<String> names = List.of();

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FOLDER")
  private @Nullable Path output;

  @Option(names = "--attempt", paramLabel = "N")
  private @Nullable Integer attempt;

  @Option(names = "--force")
  private boolean force;

  /**
   * @param folder null if the files were only listed
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record RunFiles(String runId, List<ScriptFile> files, @Nullable String folder) {}

  public FilesCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    String id = RunLookup.find(context.client(), run).runId();
    ScriptView current = context.client().runs().find(id).script();
    if (current == null) {
      throw new UsageException(
          "Only the run of a script has files. For a model, see `trainyard model download`.");
    }
    ScriptView script =
        attempt == null ? current : current.withFiles(current.earlier(attempt).files());
    new ScriptFacts(script, Sentences.PLAIN).unsent().ifPresent(context.terminal()::notice);
    List<ScriptFile> files =
        names.isEmpty()
            ? script.files()
            : names.stream().distinct().map(name -> find(script, name)).toList();
    if (files.isEmpty() || (output == null && names.isEmpty())) {
      Table table = new Table("NAME", ">SIZE");
      files.forEach(file -> table.row(file.name(), QuantityFormat.bytes(file.bytes())));
      return answer(new RunFiles(id, files, null), table, "The run has no files.");
    }
    Path folder = Objects.requireNonNullElse(output, Path.of("."));
    files.forEach(file ->
        SavedFiles.target(folder, file.name(), List.of())
            .ifPresent(it -> OutputFile.check(it, force)));
    List<ScriptFile> saved = save(context, id, attempt, files, folder, !json);
    int code =
        answer(
            new RunFiles(id, saved, folder.toString()),
            "Saved %s in %s."
                .formatted(
                    QuantityFormat.count(saved.size(), "file"),
                    folder.toAbsolutePath().normalize()));
    return saved.size() < files.size() ? ExitCode.SOFTWARE : code;
  }

  private static ScriptFile find(ScriptView script, String name) {
    return script.files().stream()
        .filter(file -> file.name().equals(name))
        .findFirst()
        .orElseThrow(
            () -> new UsageException("The run has no file \"" + Words.printable(name) + "\"."));
  }

  /**
   * Downloads files in place of earlier ones, names those that it skips, and returns the others.
   */
  public static List<ScriptFile> save(
      CommandContext context,
      String id,
      @Nullable Integer attempt,
      List<ScriptFile> files,
      Path folder,
      boolean shown) {
    Map<ScriptFile, Path> saved = new LinkedHashMap<>();
    for (ScriptFile file : files) {
      Path target = SavedFiles.target(folder, file.name(), saved.values()).orElse(null);
      if (target == null) {
        context
            .terminal()
            .notice(
                "Not saved, because this system refuses the name or takes it for another: "
                    + file.name());
      } else {
        download(context, id, attempt, file, target, shown);
        saved.put(file, target);
      }
    }
    return List.copyOf(saved.keySet());
  }

  private static void download(
      CommandContext context,
      String id,
      @Nullable Integer attempt,
      ScriptFile file,
      Path target,
      boolean shown) {
    try (var progress =
        new TransferProgressLine(
            context.terminal(), shown, file.name(), "Checking " + file.name())) {
      Files.createDirectories(Objects.requireNonNull(target.toAbsolutePath().getParent()));
      context.client().scripts().ofAttempt(attempt).download(id, file, target, progress);
    } catch (IOException e) {
      throw new TrainyardException(
          ErrorCode.INTERNAL, "The folder for " + target + " cannot be created.", e);
    }
  }
}
