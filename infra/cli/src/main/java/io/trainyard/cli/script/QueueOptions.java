package io.trainyard.cli.script;

import io.trainyard.cli.command.UsageException;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.Secrets;
import io.trainyard.system.file.PatientFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code trainyard run --queue}, and the sending of what they name. */
final class QueueOptions {
  @Option(names = "--queue")
  boolean wanted;

  @Option(names = "--detach", descriptionKey = "follow-options.detach")
  boolean detach;

  @Option(names = "--gpus", paramLabel = "N")
  private int gpus;

  @Option(names = "--data", paramLabel = "FOLDER")
  private @Nullable Path data;

  @Option(names = "--env", paramLabel = "NAME[=VALUE]")
  private List<String> env = new ArrayList<>();

  void check() {
    if (!wanted && (detach || gpus != 0 || data != null || !env.isEmpty())) {
      throw new UsageException("--gpus, --data, --env and --detach need --queue.");
    } else if (gpus < 0 || gpus > ScriptLimits.MAX_GPUS) {
      throw new UsageException("--gpus must be from 0 to " + ScriptLimits.MAX_GPUS + ".");
    } else if (data != null && !Files.isDirectory(data)) {
      throw new UsageException("--data needs a folder, and " + data + " is not one.");
    }
  }

  /** Checks both folders before it starts the cluster or sends anything. */
  ScriptJob send(
      Path folder, List<String> command, Map<String, String> further, QueuedScript output)
      throws IOException {
    Path given = data == null ? null : folder.resolve(data).normalize();
    Map<String, String> environment = output.context().terminal().console().environment();
    Map<String, String> variables = new HashMap<>(variables(env, environment));
    variables.putAll(further);
    SentFolder script = new SentFolder(folder, SentFolder.Rules.ofScript(environment, given));
    new UncommittedChanges(Secrets.hiding(command, variables), output.messages())
        .in(folder)
        .ifPresent(script::addChanges);
    if (given == null) {
      return new ScriptJob(upload(script, "the folder", output), null, gpus, null, null, variables);
    }
    String path = dataPath(folder, given, script);
    SentFolder files = new SentFolder(given, SentFolder.Rules.ofData());
    // The master forgets an unused archive after an hour, so the slow one goes first.
    String sentData = upload(files, "the data", output);
    output.messages().say("The script gets the data as the folder \"" + path + "\".");
    return new ScriptJob(
        upload(script, "the folder", output), sentData, gpus, path, null, variables);
  }

  static Map<String, String> variables(List<String> given, Map<String, String> shell) {
    Map<String, String> variables = new HashMap<>();
    for (String variable : given) {
      String[] pair = variable.split("=", 2);
      String value = pair.length == 2 ? pair[1] : shell.get(variable);
      if (value == null) {
        throw new UsageException(
            "Your shell has no variable " + variable + ". Export it, or give --env NAME=VALUE.");
      }
      variables.put(pair[0], value);
    }
    return UsageException.ifRefused(() -> ScriptJob.checked(variables));
  }

  /** Data keeps its place in the folder. From elsewhere, it gets there under its own name. */
  static String dataPath(Path folder, Path data, SentFolder script) {
    if (folder.startsWith(data)) {
      throw new UsageException("--data must not contain the script's folder.");
    }
    Path relative = data.startsWith(folder) ? folder.relativize(data) : data.getFileName();
    String path = String.valueOf(relative).replace(File.separatorChar, '/');
    if (script.has(path)) {
      throw new UsageException(
          "The data would take the place of " + path + " in this folder; rename one of them.");
    }
    return UsageException.ifRefused(() -> {
      ScriptFile.checkName(path);
      return path;
    });
  }

  private static String upload(SentFolder folder, String what, QueuedScript output)
      throws IOException {
    folder.sentences().forEach(output.messages()::say);
    TrainyardClient client = output.context().ensureUp(true);
    Path zip =
        Files.createTempFile(
            output.context().terminal().console().ownHome().folder(), "upload", ".zip");
    zip.toFile().deleteOnExit();
    try (var packing = output.progress("Packing " + what);
        var sending = output.progress("Sending " + what)) {
      return client.scripts().storeArchive(folder.pack(zip, packing), zip, sending).id();
    } finally {
      PatientFiles.delete(zip);
    }
  }
}
