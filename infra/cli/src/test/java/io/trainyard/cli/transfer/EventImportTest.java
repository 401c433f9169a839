package io.trainyard.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import io.trainyard.cli.CommandTestCluster;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptReport;
import io.trainyard.system.file.Digests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventImportTest {
  /** From TensorBoard's own writer: the loss 0.5 at step 1, and 0.25 at step 2. */
  private static final byte[] FILE =
      HexFormat.of()
          .parseHex(
              "1a00000000000000129bd82d0900000040fc54d94110012a0d0a0b0a046c6f7373150000003f8db02e39"
                  + "1a00000000000000129bd82d0900000040fc54d94110022a0d0a0b0a046c6f7373150000803eeddb3c47");

  @TempDir Path folder;
  private final CommandTestCluster cluster = new CommandTestCluster();
  private final Map<String, String> idsByKey = new ConcurrentHashMap<>();
  private final Map<String, ObjectNode> runs = new ConcurrentHashMap<>();
  private final List<String> losses = new CopyOnWriteArrayList<>();
  private volatile RunState reported = RunState.RUNNING;

  @BeforeEach
  void start() {
    cluster.on(
        "/api/v1/scripts", exchange -> CommandTestCluster.json(exchange, 200, begin(exchange)));
    cluster.on(
        "/api/v1/runs", exchange -> CommandTestCluster.json(exchange, 200, change(exchange)));
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private ObjectNode begin(HttpExchange exchange) throws IOException {
    JsonNode request = Json.tree(exchange.getRequestBody().readAllBytes());
    String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
    String id = idsByKey.computeIfAbsent(key, any -> "r-" + runs.size());
    ObjectNode run = (ObjectNode) Json.tree(Golden.answer(Route.SCRIPT_BEGIN).orElseThrow());
    run.put("runId", id).put("name", request.path("name").asText());
    run.withObject("script").set("spec", request.path("script"));
    return runs.computeIfAbsent(id, any -> run);
  }

  private Object change(HttpExchange exchange) throws IOException {
    Path path = Path.of(exchange.getRequestURI().getPath());
    ObjectNode run = Objects.requireNonNull(runs.get(path.getName(3).toString()));
    byte[] body = exchange.getRequestBody().readAllBytes();
    if (path.endsWith("batches")) {
      Json.read(body, ScriptReport.class).batches().stream()
          .flatMap(batch -> batch.points().stream())
          .forEach(point -> losses.add(String.valueOf(point.values().get("loss"))));
      return new ScriptReceipt(1, reported, List.of(), List.of());
    } else if (path.endsWith("file")) {
      String hash = HexFormat.of().formatHex(Digests.sha256().digest(body));
      var files = run.withObject("script").putArray("files");
      return files.addObject().put("name", "listing").put("id", hash).put("bytes", body.length);
    }
    return run.setAll((ObjectNode) Json.tree(body));
  }

  private int importBytes(int bytes) throws IOException {
    Path run = Files.createDirectories(folder.resolve("a/b"));
    Files.write(run.resolve("events.out.tfevents.1.host"), Arrays.copyOf(FILE, bytes));
    return cluster.run("import", folder.toString());
  }

  @Test
  void aSecondImportSendsNothing() throws IOException {
    assertThat(importBytes(FILE.length)).as(cluster.err()).isZero();
    assertThat(cluster.out()).contains("Run r-0 (a/b) was imported.");

    assertThat(importBytes(FILE.length)).isZero();

    assertThat(cluster.out()).contains("Run r-0 (a/b) was there already.");
    assertThat(losses).containsExactly("0.5", "0.25");
  }

  @Test
  void copiesOfATrainingBecomeOneRunAlthoughRunsAreImportedSideBySide() throws IOException {
    for (String copy : List.of("c", "d", "e")) {
      Path run = Files.createDirectories(folder.resolve(copy));
      Files.write(run.resolve("events.out.tfevents.1.host"), FILE);
    }

    assertThat(importBytes(FILE.length)).as(cluster.err()).isZero();

    assertThat(runs).hasSize(1);
    assertThat(losses).containsExactly("0.5", "0.25");
  }

  @Test
  void aHalfWrittenFileGivesWhatItHasAndIsReplacedOnceItHasGrown() throws IOException {
    assertThat(importBytes(FILE.length - 3)).isZero();
    assertThat(cluster.err()).contains("ends in the middle of an event");

    assertThat(importBytes(FILE.length)).isZero();

    assertThat(cluster.out())
        .contains("Run r-1 (a/b) was imported; it replaces r-0, now archived.");
    assertThat(Objects.requireNonNull(runs.get("r-0")).path("archived").asBoolean()).isTrue();
    assertThat(losses).containsExactly("0.5", "0.5", "0.25");
  }

  @Test
  void cancellingTheRunEndsTheImport() throws IOException {
    reported = RunState.CANCELLED;

    assertThat(importBytes(FILE.length)).isOne();

    assertThat(cluster.err()).contains("was ended during its import");
  }

  @Test
  void aFolderWithoutEventsIsAMistake() throws IOException {
    Files.write(folder.resolve("notes.txt"), "loss".getBytes(UTF_8));

    assertThat(cluster.run("import", folder.toString())).isEqualTo(2);

    assertThat(cluster.err()).contains("has no TensorBoard data");
  }
}
