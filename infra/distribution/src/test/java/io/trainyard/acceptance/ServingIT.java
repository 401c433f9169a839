package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.trainyard.client.ClientConfig;
import io.trainyard.client.ModelsClient;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.contract.token.TokenRequest;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Serves two models of a table through a predict token. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ServingIT {
  private static final String LABEL = "serving";
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final ItemRequest ROW = ItemRequest.ofRow(Map.of("size", 3));

  private final TestCluster cluster = TestCluster.shared();
  private final List<String> runs = new ArrayList<>();
  private TrainyardClient owner;
  private String table;

  @BeforeAll
  void train(@TempDir Path folder) throws IOException {
    table =
        IntStream.range(0, 2000)
            .mapToObj(i -> i % 50 + (i % 50 < 25 ? ",small" : ",large"))
            .collect(Collectors.joining("\n", "size,kind\n", "\n"));
    Path file = Files.writeString(folder.resolve("served.csv"), table);
    succeeds("dataset", "add", file.toString(), "--label", "kind");
    owner = client(succeeds("token"));
    for (String seed : List.of("1", "2")) {
      succeeds(
          "train",
          "mlp",
          "--dataset",
          "served",
          "--epochs",
          "1",
          "--seed",
          seed,
          "--name",
          "served-" + seed);
      runs.add(owner.models().find("served-" + seed).runId());
    }
    owner.models().label(runs.get(0), LABEL);
  }

  @Test
  void aTokenPredictsUntilItIsRevoked() {
    String secret = succeeds("token", "create", "web shop", "--label", LABEL);
    TrainyardClient shop = client(secret);

    assertThat(shop.models().predict(LABEL, ROW).classes()).hasSize(2);
    assertRefused(() -> shop.models().predict(runs.get(0), ROW));
    assertRefused(() -> shop.tokens().list());
    assertThat(succeeds("token", "list")).contains("web shop", LABEL).doesNotContain(secret);

    succeeds("token", "revoke", "web shop");

    assertRefused(() -> shop.models().predict(LABEL, ROW));
    assertThat(succeeds("token", "list")).doesNotContain("web shop");
  }

  @Test
  void movingTheLabelUnderLoadLosesNoRequest() {
    ModelsClient models =
        client(owner.tokens().create(new TokenRequest("load", LABEL)).secret()).models();
    Set<String> answering = ConcurrentHashMap.newKeySet();

    under(
        32,
        () -> answering.add(models.predict(LABEL, ROW).runId()),
        () -> {
          for (int move = 1; move <= 10; move++) {
            String run = runs.get(move % 2);
            owner.models().label(run, LABEL);
            assertThat(models.predict(LABEL, ROW).runId()).isEqualTo(run);
            answering.clear();
            await().atMost(PATIENCE).until(() -> answering.contains(run));
          }
        });
  }

  @Test
  void aFloodGetsBusyWhileHeartbeatsArrive() {
    Set<String> outcomes = ConcurrentHashMap.newKeySet();
    Set<Instant> heartbeats = new HashSet<>();

    under(
        40,
        () -> outcomes.add(sendTable()),
        () ->
            await()
                .atMost(PATIENCE)
                .pollInSameThread()
                .until(() -> {
                  List<WorkerView> workers = owner.cluster().workers().workers();
                  assertThat(workers).allMatch(WorkerView::isUp);
                  heartbeats.add(workers.get(0).lastSeen());
                  assertThat(owner.models().predict(LABEL, ROW).classes()).hasSize(2);
                  return heartbeats.size() > 4 && outcomes.contains("answered");
                }));

    assertThat(outcomes).containsExactlyInAnyOrder("answered", "BUSY");
  }

  private String sendTable() {
    HttpResponse<String> answer =
        cluster.send(
            cluster
                .request(Route.MODEL_PREDICTIONS.with(LABEL))
                .header("Content-Type", "text/csv")
                .POST(BodyPublishers.ofString(table)));
    return answer.statusCode() == 200 ? "answered" : TestCluster.json(answer).path("code").asText();
  }

  /** Fails if one of the requests that the clients repeat during the action throws. */
  private static void under(int clients, Runnable request, Runnable action) {
    AtomicBoolean ended = new AtomicBoolean();
    Runnable repeating =
        () -> {
          while (!ended.get()) {
            request.run();
          }
        };
    List<CompletableFuture<Void>> load =
        Stream.generate(
                () -> CompletableFuture.runAsync(repeating, task -> new Thread(task).start()))
            .limit(clients)
            .toList();
    try {
      action.run();
    } finally {
      ended.set(true);
      load.forEach(CompletableFuture::join);
    }
  }

  private TrainyardClient client(String token) {
    return new TrainyardClient(ClientConfig.of(List.of(cluster.master()), token));
  }

  private String succeeds(String... arguments) {
    ShellCommand.Result result = cluster.trainyard(arguments);
    assertThat(result.exitCode()).as("%s%s", result.out(), result.err()).isZero();
    return result.out().strip();
  }

  private static void assertRefused(Runnable call) {
    assertThatThrownBy(call::run)
        .isInstanceOfSatisfying(
            TrainyardException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAUTHORIZED));
  }
}
