package io.trainyard.cli.cluster;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.Console;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Style;
import io.trainyard.cli.text.Table;
import io.trainyard.contract.cluster.StorageReport;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.mode.HomeMode;
import io.trainyard.localcluster.storage.FormerData;
import io.trainyard.localcluster.storage.HomeStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code trainyard storage}: shows what takes the space, and frees what can be fetched again. */
@Command(name = "storage", mixinStandardHelpOptions = true)
public final class StorageCommand extends ClusterCommand {
  private final Console console;
  private final ChosenCluster cluster;

  @Option(names = "--free")
  private boolean free;

  @Option(names = "--delete-former")
  private boolean deleteFormer;

  @Option(names = "--yes")
  private boolean yes;

  private record Answer(Map<HomeStorage.Part, Long> bytes, long freedBytes) {}

  public StorageCommand(Console console, ChosenCluster cluster, CommandContext context) {
    super(context);
    this.console = console;
    this.cluster = cluster;
  }

  @Override
  public Integer call() throws IOException {
    if (cluster.isCompose()) {
      throw new UsageException(
          "This works without containers only; `docker system df -v` shows their volumes.");
    }
    TrainyardHome home = console.ownHome();
    HomeStorage storage = new HomeStorage(home);
    boolean asked = hasMaster(home);
    HomeStorage.Sizes before = storage.measure(asked ? context.client().cluster().storage() : null);
    if (!free && !deleteFormer) {
      return print(before, 0, asked);
    }
    if (deleteFormer && !deleteFormer(new FormerData(home))) {
      return ExitCode.USAGE;
    }
    if (free) {
      storage.deleteCopies();
    }
    HomeStorage.Sizes after = storage.measure(asked ? storedAfterwards() : null);
    long former = before.former() - after.former();
    return print(after, former + (free ? before.freeable() - after.freeable() : 0), asked);
  }

  private StorageReport storedAfterwards() {
    return free ? context.client().cluster().freeStorage() : context.client().cluster().storage();
  }

  /**
   * Returns whether the user has agreed. Former data cannot be fetched again, so --free keeps it.
   */
  private boolean deleteFormer(FormerData former) throws IOException {
    List<Path> folders = former.folders();
    if (!yes && !folders.isEmpty()) {
      String names = Words.safe(Words.all(folders.stream().map(Path::toString).toList(), "and"));
      if (json || !console.isTerminal()) {
        throw new UsageException("This deletes " + names + " for good; add --yes to confirm it.");
      }
      if (!console.confirm("Permanently delete " + names + "?")) {
        return false;
      }
    }
    former.delete(folders);
    return true;
  }

  /** The master of a joined cluster does not count, because it reports another computer's disk. */
  private static boolean hasMaster(TrainyardHome home) throws IOException {
    return HomeMode.of(home.active()).startsForReading()
        || new SupervisorClient(home).status().isPresent();
  }

  private int print(HomeStorage.Sizes sizes, long freed, boolean detailed) {
    Table table = new Table(">SIZE", "WHAT");
    sizes
        .parts()
        .forEach((part, bytes) ->
            table.row(
                QuantityFormat.bytes(bytes),
                Sentences.PLAIN.get(
                    "space."
                        + (part == HomeStorage.Part.DATABASES && !detailed ? "ALL_DATA" : part))));
    List<String> lines = new ArrayList<>(table.lines(Style.PLAIN));
    lines.add(console.ownHome().folder() + " takes " + QuantityFormat.bytes(sizes.total()) + ".");
    if (free || deleteFormer) {
      lines.add("Freed " + QuantityFormat.bytes(freed) + ".");
    }
    if (!free && sizes.freeable() > 0) {
      lines.add(
          "`trainyard storage --free` deletes "
              + QuantityFormat.bytes(sizes.freeable())
              + " that can be fetched again.");
    }
    if (sizes.former() > 0) {
      lines.add(
          "`trainyard storage --delete-former` deletes %s of former data for good."
              .formatted(QuantityFormat.bytes(sizes.former())));
    }
    return answer(new Answer(sizes.parts(), freed), lines);
  }
}
