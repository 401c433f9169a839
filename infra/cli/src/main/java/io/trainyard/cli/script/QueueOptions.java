package io.trainyard.cli.script;

import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.TransferProgressLine;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.script.ScriptArchive;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.localcluster.script.NotSentException;
import io.trainyard.localcluster.script.ScriptUpload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a command that queues a script, and the sending of what they name. */
public final class QueueOptions {
  @Option(names = "--gpus", paramLabel = "N")
  private int gpus;

  @Option(names = "--data", paramLabel = "FOLDER")
  private @Nullable Path data;

  @Option(names = "--env", paramLabel = "NAME[=VALUE]")
  private List<String> env = new ArrayList<>();

  /** Whether one of the options was given. */
  public boolean isUsed() {
    return gpus != 0 || data != null || !env.isEmpty();
  }

  int gpus() {
    return gpus;
  }

  public void check() {
    if (gpus < 0 || gpus > ScriptLimits.MAX_GPUS) {
      throw new UsageException("--gpus must be from 0 to " + ScriptLimits.MAX_GPUS + ".");
    } else if (data != null && !Files.isDirectory(data)) {
      throw new UsageException("--data needs a folder, and " + data + " is not one.");
    }
  }

  /** Checks both folders before it starts the cluster or sends anything. */
  public ScriptSpec send(
      Path folder, List<String> command, Map<String, String> further, QueuedScript output)
      throws IOException {
    var console = output.context().terminal().console();
    Map<String, String> variables = new HashMap<>(variables(env, console.environment()));
    variables.putAll(further);
    var upload = new ScriptUpload(folder, null, data, gpus, command, variables);
    try {
      return upload.send(
          console.environment(), console.ownHome(), new Sender(output), output.messages()::say);
    } catch (NotSentException e) {
      throw new UsageException(String.valueOf(e.getMessage()), e);
    }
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

  private static final class Sender implements ScriptUpload.Store {
    private final QueuedScript output;
    private @Nullable TransferProgressLine line;
    private String shown = "";

    Sender(QueuedScript output) {
      this.output = output;
    }

    @Override
    public void read(String what, long done, long total) {
      show("Reading " + what).moved(done, total);
    }

    @Override
    public void packed(String what, long done, long total) {
      show("Packing " + what).moved(done, total);
    }

    private TransferProgressLine show(String step) {
      if (!step.equals(shown)) {
        endLine();
      }
      shown = step;
      line = line == null ? output.progress(step) : line;
      return line;
    }

    private void endLine() {
      if (line != null) {
        line.close();
        line = null;
      }
    }

    @Override
    public Optional<String> find(String sha256) {
      return afterPacking().scripts().findArchive(sha256).map(ScriptArchive::id);
    }

    private TrainyardClient afterPacking() {
      endLine();
      return output.context().ensureUp(true);
    }

    @Override
    public String store(String what, String sha256, Path zip) {
      TrainyardClient client = afterPacking();
      try (var sending = output.progress("Sending " + what)) {
        return client.scripts().storeArchive(sha256, zip, sending).id();
      }
    }
  }
}
