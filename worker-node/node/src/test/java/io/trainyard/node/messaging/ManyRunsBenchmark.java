package io.trainyard.node.messaging;

import io.trainyard.client.ClientConfig;
import io.trainyard.client.NewDataset;
import io.trainyard.client.TrainyardClient;
import io.trainyard.client.TransferProgress;
import io.trainyard.client.follow.RunFollower;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.ServicesForTests;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.node.run.RunViews;
import io.trainyard.store.kafka.KafkaClients;
import io.trainyard.store.kafka.KafkaLog;
import io.trainyard.store.log.RecordLog;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;

/**
 * Creates two folders for local clusters, for docs/performance.md: {@code empty} has one dataset
 * and one run, {@code filled} 100 datasets and the runs of a month. Run it by hand with a folder as
 * argument and the system property {@code trainyard.lib} of a distribution.
 */
final class ManyRunsBenchmark {
  private static final int DATASETS = 100;
  private static final Duration CONTACT = Duration.ofMinutes(2);

  private ManyRunsBenchmark() {}

  public static void main(String[] args) throws Exception {
    create(Path.of(args[0], "empty"), 1);
    Path filled = Path.of(args[0], "filled");
    create(filled, DATASETS);
    // Without nodes, no master assigns the runs and no worker claims them.
    try (ServicesForTests services =
        ServicesForTests.start(filled, Topology.standard().withoutNodes())) {
      KafkaClients clients =
          new KafkaClients(
              services.endpoints().kafkaBootstrap(), "month", services.login().kafkaClient());
      try (KafkaLog log = KafkaLog.open(clients, Optional.empty(), CONTACT)) {
        fill(log);
      }
    }
  }

  private static void create(Path home, int datasets) throws Exception {
    try (ServicesForTests cluster =
        ServicesForTests.start(home, Topology.standard().withWorkers(1))) {
      URI master = URI.create(cluster.endpoints().address(new Service(ServiceKind.MASTER, 1)));
      String token = TrainyardHome.open(home).token().secret();
      TrainyardClient client = new TrainyardClient(ClientConfig.of(List.of(master), token));
      for (int i = 1; i <= datasets; i++) {
        client.datasets().add(table(home, i), TransferProgress.NONE);
      }
      RunView trained = train(client);
      System.out.printf("%s: %s%n", home.getFileName(), trained.state());
    }
  }

  /** Adds the runs of a month after the first run, whose model they share. */
  static void fill(RecordLog log) {
    RunView trained;
    try (LogJournal journal = new LogJournal(log)) {
      trained =
          RunViews.of(journal.start().join().newestFirst().findFirst().orElseThrow(), null, null);
    }
    try (DatedRecordWriter writer = new DatedRecordWriter(log)) {
      new MonthOfRuns(writer, trained, Instant.now()).write();
    }
  }

  private static RunView train(TrainyardClient client) throws InterruptedException {
    TaskRequest request =
        new TaskRequest("table-1", null, null, null, null, null, null, null, null);
    String run = client.runs().submit(ModelType.MLP, request).runId();
    try (RunFollower follower = new RunFollower(client, run, event -> {}, CONTACT)) {
      return follower.awaitEnd();
    }
  }

  private static NewDataset table(Path home, int number) throws IOException {
    Random random = new Random(number);
    StringBuilder rows = new StringBuilder("length,width,height,kind\n");
    for (int row = 0; row < 1_000; row++) {
      int kind = row % 10;
      rows.append(
          String.format(
              Locale.ROOT,
              "%.3f,%.3f,%.3f,kind-%d%n",
              kind + random.nextGaussian(),
              kind - random.nextGaussian(),
              random.nextGaussian(),
              kind));
    }
    Path file = Files.writeString(Files.createTempFile(home, "table", ".csv"), rows);
    file.toFile().deleteOnExit();
    return new NewDataset(
        "table-" + number,
        new NewDataset.Content.Table(file, Optional.empty()),
        new UploadOptions("kind", null, null, null, null, false, null, 0));
  }
}
