package io.trainyard.cli.cluster;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.contract.cluster.Leftovers;
import io.trainyard.contract.codec.Words;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trainyard prune}: shows the data that nothing refers to, and deletes it with --yes. */
@Command(name = "prune", mixinStandardHelpOptions = true)
public final class PruneCommand extends ClusterCommand {
  @Option(names = "--yes")
  private boolean yes;

  public PruneCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    if (yes) {
      Leftovers deleted = context.client().cluster().prune();
      return answer(
          deleted, "Deleted " + describe(deleted) + ". Data of the last hour always stays.");
    }
    Leftovers found = context.client().cluster().leftovers();
    return found.exist()
        ? answer(
            found,
            "Kept without an owner: " + describe(found) + ".",
            "`trainyard recover` brings models and datasets back; `trainyard prune --yes` deletes all of this for good.")
        : answer(found, "There is no data without an owner.");
  }

  static String describe(Leftovers data) {
    List<String> parts = new ArrayList<>();
    if (data.blobs() > 0) {
      parts.add(
          "%s (%s, with %s and %s)"
              .formatted(
                  QuantityFormat.count(data.blobs(), "file"),
                  QuantityFormat.bytes(data.bytes()),
                  QuantityFormat.count(data.models(), "model"),
                  QuantityFormat.count(data.datasets(), "dataset")));
    }
    if (data.fragments() > 0) {
      parts.add(QuantityFormat.count(data.fragments(), "damaged or unfinished file"));
    }
    if (data.histories() > 0) {
      parts.add("the metrics and logs of " + QuantityFormat.count(data.histories(), "run"));
    }
    return parts.isEmpty() ? "nothing" : Words.all(parts, "and");
  }
}
