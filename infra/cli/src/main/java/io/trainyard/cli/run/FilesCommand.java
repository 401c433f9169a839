package io.trainyard.cli.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.NewFileCheck;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.TransferProgressLine;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Table;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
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
    ScriptView script = context.client().runs().find(id).script();
    if (script == null) {
      throw new UsageException(
          "Only the run of a script has files. For a model, see `trainyard model download`.");
    }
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
    files.forEach(file -> NewFileCheck.check(target(folder, file), force));
    save(context, id, files, folder, !json);
    return answer(
        new RunFiles(id, files, folder.toString()),
        "Saved %s in %s."
            .formatted(
                QuantityFormat.count(files.size(), "file"), folder.toAbsolutePath().normalize()));
  }

  private static ScriptFile find(ScriptView script, String name) {
    return script.files().stream()
        .filter(file -> file.name().equals(name))
        .findFirst()
        .orElseThrow(
            () -> new UsageException("The run has no file \"" + Words.printable(name) + "\"."));
  }

  private static Path target(Path folder, ScriptFile file) {
    try {
      return folder.resolve(file.name());
    } catch (InvalidPathException e) {
      throw new UsageException(
          "This system does not allow the name \"%s\" (%s); name the other files."
              .formatted(file.name(), e.getReason()));
    }
  }

  /** Downloads files of a run, in place of any with the same names. */
  public static void save(
      CommandContext context, String id, List<ScriptFile> files, Path folder, boolean shown) {
    files.forEach(file -> download(context, id, file, target(folder, file), shown));
  }

  private static void download(
      CommandContext context, String id, ScriptFile file, Path target, boolean shown) {
    try (var progress =
        new TransferProgressLine(
            context.terminal(), shown, file.name(), "Checking " + file.name())) {
      Files.createDirectories(Objects.requireNonNull(target.toAbsolutePath().getParent()));
      context.client().scripts().download(id, file, target, progress);
    } catch (IOException e) {
      throw new TrainyardException(
          ErrorCode.INTERNAL, "The folder for " + target + " cannot be created.", e);
    }
  }
}
