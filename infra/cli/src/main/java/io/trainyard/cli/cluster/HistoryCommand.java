package io.trainyard.cli.cluster;

import static io.trainyard.contract.internal.text.NumberFormats.ENGLISH;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.text.Table;
import io.trainyard.client.ClusterClient;
import io.trainyard.contract.cluster.EventList;
import io.trainyard.contract.cluster.LoadHistory;
import io.trainyard.contract.cluster.LoadHistory.Sample;
import io.trainyard.contract.internal.text.EventText;
import io.trainyard.contract.internal.text.Sentences;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trainyard history}: the events of the cluster, or the load of a service or computer. */
@Command(name = "history", mixinStandardHelpOptions = true)
public final class HistoryCommand extends ClusterCommand {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss").withZone(ZoneId.systemDefault());

  @Option(names = "--hours", paramLabel = "N", defaultValue = "24")
  private int hours;

  @Option(names = "--service", paramLabel = "NAME")
  private @Nullable String service;

  @Option(names = "--computer", paramLabel = "NAME")
  private @Nullable String computer;

  public HistoryCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    if (service != null && computer != null) {
      throw new UsageException("Give either --service or --computer.");
    }
    ClusterClient cluster = context.client().cluster();
    if (computer != null) {
      return print(cluster.loadOfComputer(computer, hours), ">FREE DISK");
    }
    return service == null
        ? print(cluster.events(hours))
        : print(cluster.loadOfService(service, hours), ">ON DISK");
  }

  private int print(EventList list) {
    EventText text = new EventText(Sentences.PLAIN, ZoneId.systemDefault());
    Table table = new Table("TIME", "EVENT");
    list.events()
        .forEach(
            e -> table.row(TIME.format(e.since()), (e.isAlert() ? "Alert: " : "") + text.of(e)));
    return answer(list, table, "Nothing has happened in this time.");
  }

  private int print(LoadHistory load, String disk) {
    Table table = new Table("TIME", ">PROCESSOR", ">MEMORY", disk, ">PER SECOND", ">LATENCY");
    for (Sample sample : load.samples()) {
      if (load.period().gaps().stream().anyMatch(gap -> gap.to().equals(sample.at()))) {
        table.row("(not running)", "", "", "", "", "");
      }
      table.row(
          TIME.format(sample.at()),
          cell(sample.processor(), ENGLISH::percent),
          cell(sample.memoryBytes(), ENGLISH::bytes),
          cell(sample.diskBytes(), ENGLISH::bytes),
          sample.throughput() == null
              ? cell(sample.bytesPerSecond(), bytes -> ENGLISH.bytes(Math.round(bytes)))
              : ENGLISH.amount(sample.throughput()),
          cell(sample.latencyMillis(), millis -> ENGLISH.fixed(millis, 1) + " ms"));
    }
    return answer(
        load,
        table,
        "There are no figures for this name in this time; `trainyard status` has the names.");
  }

  private static <T> String cell(@Nullable T figure, Function<T, String> format) {
    return figure == null ? "" : format.apply(figure);
  }
}
