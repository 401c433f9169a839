package io.trainyard.node.master.weights;

import static io.trainyard.node.weights.InMemoryWeights.BYTES;
import static io.trainyard.node.weights.InMemoryWeights.FILE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.EncoderView;
import io.trainyard.contract.encoder.EncoderView.State;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.node.download.ScriptedServer;
import io.trainyard.node.master.assignment.WeightsReadiness.Answer;
import io.trainyard.node.weights.InMemoryWeights;
import io.trainyard.node.weights.LocalWeights;
import io.trainyard.system.download.Downloader;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init")
class WeightsServiceTest {
  private static final Encoder ENCODER = Encoder.RESNET18;

  @TempDir Path cache;
  @TempDir Path own;
  private final InMemoryWeights store = new InMemoryWeights();
  private final Queue<Runnable> background = new ArrayDeque<>();
  private final AtomicLong nanos = new AtomicLong();
  private long freeBytes = Long.MAX_VALUE;
  private Duration probeLimit = Duration.ofMinutes(3);
  private ScriptedServer hub;
  private WeightsService service;

  @BeforeEach
  void serve() throws IOException {
    hub = new ScriptedServer();
    hub.answers(exchange -> exchange.send(BYTES));
    service = service("http://" + hub.hostAndPort() + "/", Optional.empty());
  }

  @AfterEach
  void stop() throws IOException {
    hub.close();
  }

  @Test
  void runWaitsUntilTheWeightsAreStored() {
    assertThat(service.find(ENCODER).state()).isEqualTo(State.MISSING);
    assertThat(lookUp("a")).isInstanceOf(Answer.Pending.class);

    work();

    assertThat(lookUp("a")).isInstanceOf(Answer.Ready.class);
    assertThat(store.files.get(FILE)).isEqualTo(BYTES);
    assertThat(hub.requests)
        .singleElement()
        .asString()
        .startsWith("GET /maker/encoder/resolve/abc/model.safetensors ");
  }

  @Test
  void takesTheNewestRevisionFromAMirrorThatHasNoOther() {
    hub.answers(exchange -> {
      if (exchange.request().contains("/resolve/main/")) {
        exchange.send(BYTES);
      } else {
        exchange.status(404);
      }
    });

    assertThat(service.whyUnavailable(ENCODER)).isEmpty();
    assertThat(fetched().state()).isEqualTo(State.STORED);
  }

  @Test
  void failsTheRunsThatWaitedAndTriesAgainForALaterOne() {
    hub.answers(exchange -> exchange.send(new byte[BYTES.length]));
    lookUp("a");
    work();

    assertThat(lookUp("a"))
        .isInstanceOfSatisfying(
            Answer.Failed.class,
            failed ->
                assertThat(failed.error().message())
                    .startsWith(
                        "The weights of resnet18 are not available: the master tried 127.0.0.1, but the file that it sends has a wrong checksum; "));
    assertThat(service.whyUnavailable(ENCODER)).get().asString().contains("wrong checksum");
    assertThat(cache).isEmptyDirectory();

    hub.answers(exchange -> exchange.send(BYTES));
    assertThat(lookUp("b")).isInstanceOf(Answer.Pending.class);
    work();
    assertThat(lookUp("b")).isInstanceOf(Answer.Ready.class);
  }

  @Test
  void aBusyHubIsAWayAndTheRunSaysHowLongItWaits() throws InterruptedException {
    hub.answers(exchange -> exchange.status(429, "RateLimit: \"resolvers\";r=0;t=200"));
    assertThat(service.whyUnavailable(ENCODER)).isEmpty();

    lookUp("a");
    Thread download = DaemonThreads.unstarted("download", background.remove());
    download.start();
    await().until(() -> service.find(ENCODER).retry() != null);
    nanos.addAndGet(Duration.ofSeconds(60).toNanos());

    assertThat(((Answer.Pending) lookUp("a")).reason().sentence())
        .matches(
            "waits for the weights of resnet18 .0 of 46 MB; the hub is busy; next try in 1[234]. s.");
    service.cancel(ENCODER);
    download.join();
    assertThat(hub.requests).hasSize(1);
  }

  @Test
  void aHubThatStaysBusyFailsTheRunButLeadsToNoWeakerModel() {
    hub.answers(exchange -> exchange.status(429, "Retry-After: 7200"));

    assertThat(fetched().error()).contains("asks to wait 120 minutes", "HF_TOKEN");
    assertThat(service.whyUnavailable(ENCODER)).isEmpty();
  }

  @Test
  void aSilentHubIsAWayUnlessAFetchHasLatelyFoundNone() {
    probeBriefly(Optional.empty());
    hub.answers(exchange -> exchange.stall());
    assertThat(service.whyUnavailable(ENCODER)).isEmpty();

    hub.answers(exchange -> exchange.status(403));
    fetched();
    hub.answers(exchange -> exchange.stall());
    nanos.addAndGet(Duration.ofMinutes(1).toNanos());

    assertThat(service.whyUnavailable(ENCODER)).get().asString().contains("403");
  }

  @Test
  void aHubThatEndsConnectionsForAWhileIsAWay() {
    hub.answers(exchange -> exchange.connection().close());

    assertThat(service.whyUnavailable(ENCODER)).isEmpty();
  }

  @Test
  void aPartShowsThatALostNetworkMayComeBack() throws Exception {
    probeBriefly(Optional.empty());
    Thread download = stalledDownload();
    download.interrupt();
    download.join();
    hub.close();

    assertThat(service.whyUnavailable(ENCODER)).isEmpty();
  }

  @Test
  void runOutlastsAnOutageOfCassandra() {
    store.down = true;
    lookUp("a");
    work();
    assertThat(lookUp("a")).isInstanceOf(Answer.Pending.class);

    store.down = false;
    nanos.addAndGet(Duration.ofSeconds(6).toNanos());
    lookUp("a");
    work();

    assertThat(lookUp("a")).isInstanceOf(Answer.Ready.class);
  }

  @Test
  void storesLostWeightsAgainFromTheLocalCopy() {
    fetched();
    store.files.clear();
    nanos.addAndGet(Duration.ofSeconds(6).toNanos());

    lookUp("a");
    work();

    assertThat(store.has(FILE)).isTrue();
    assertThat(hub.requests).hasSize(1);
  }

  @Test
  void cancellingEndsTheDownloadAndLeavesNothing() throws InterruptedException {
    Thread download = stalledDownload();
    assertThat(lookUp("a"))
        .isInstanceOfSatisfying(
            Answer.Pending.class,
            pending ->
                assertThat(pending.reason().sentence())
                    .isEqualTo("waits for the weights of resnet18 (downloading 0 of 46 MB)"));

    assertThat(service.cancel(ENCODER).error())
        .isEqualTo("The download of the weights of resnet18 was cancelled.");
    download.join();

    assertThat(lookUp("a")).isInstanceOf(Answer.Failed.class);
    assertThat(cache).isEmptyDirectory();
  }

  @Test
  void nextMasterResumesTheDownload() throws InterruptedException {
    Thread download = stalledDownload();
    download.interrupt();
    download.join();
    hub.answers(exchange -> exchange.send(BYTES));
    service = service("http://" + hub.hostAndPort(), Optional.empty());

    assertThat(fetched().state()).isEqualTo(State.STORED);
    assertThat(hub.requests.get(1)).contains("Range: bytes=1000-");
  }

  @Test
  void findsTheFileInTheCacheOfTheHubsClients() throws IOException {
    Path blobs = Files.createDirectories(own.resolve("hub/models--maker--encoder/blobs"));
    Files.write(blobs.resolve("0"), new byte[BYTES.length]);
    Files.write(blobs.resolve("1"), BYTES);
    service = service("http://" + hub.hostAndPort(), Optional.of(own));

    assertThat(service.whyUnavailable(ENCODER)).isEmpty();
    assertThat(fetched().state()).isEqualTo(State.STORED);
    assertThat(hub.requests).isEmpty();
  }

  @Test
  void saysWhatIsWrongWithTheNamedFolder() throws IOException {
    hub.answers(exchange -> exchange.status(404));
    Path folder = own.resolve("weights");
    service = service("http://" + hub.hostAndPort(), Optional.of(folder));

    assertThat(fetched().error()).contains("is not a folder", "it answered 404");
    Files.write(Files.createDirectory(folder).resolve("w"), new byte[BYTES.length]);
    assertThat(fetched().error()).contains("w has a wrong checksum");
  }

  @Test
  void namesTheFolderAndTheHubIfNeitherHasTheFile() throws IOException {
    probeBriefly(Optional.of(own));
    hub.close();

    assertThat(service.whyUnavailable(ENCODER))
        .get()
        .asString()
        .contains(own + " has no complete", "it cannot be reached");
  }

  @Test
  void downloadsNothingWithoutRoomOnTheDisk() {
    freeBytes = 2L * BYTES.length;

    assertThat(fetched().error()).contains("are free; make room");
    assertThat(hub.requests).isEmpty();
    assertThat(service.whyUnavailable(ENCODER)).as("a reason for a weaker model").isEmpty();
  }

  @Test
  void refusesAnInvalidEndpoint() {
    service = service("no address", Optional.empty());

    assertThat(service.whyUnavailable(ENCODER)).get().asString().contains("HF_ENDPOINT is not");
  }

  @Test
  void storesASentFileOnlyIfItIsTheOriginal() throws IOException {
    Path wrong = Files.write(own.resolve("wrong"), new byte[BYTES.length]);
    assertThatThrownBy(() -> service.store(FILE, wrong))
        .hasMessageContaining("wrong size or checksum");
    assertThat(store.files).isEmpty();

    service.store(FILE, Files.write(own.resolve("right"), BYTES));

    assertThat(service.find(ENCODER).state()).isEqualTo(State.STORED);
  }

  @Test
  void queuedRunUsesWeightsThatWereSentAfterItsFetchFailed() throws IOException {
    hub.answers(exchange -> exchange.status(404));
    lookUp("a");
    work();

    service.store(FILE, Files.write(own.resolve("right"), BYTES));
    background.forEach(Runnable::run);

    assertThat(lookUp("a")).isInstanceOf(Answer.Ready.class);
  }

  @Test
  void runDoesNotWaitForAFetchThatAnErrorHasEnded() {
    store.beforePut =
        () -> {
          throw new OutOfMemoryError("no direct buffer");
        };
    lookUp("a");
    work();

    assertThat(lookUp("a")).isInstanceOf(Answer.Failed.class);
    assertThat(service.find(ENCODER).error()).contains("no direct buffer");
  }

  @Test
  void predictionStartsTheFetchOfMissingWeights() throws IOException {
    WeightsSource source = service.fetchingWhatLacks(new LocalWeights(cache, store));
    assertThatThrownBy(() -> source.path(FILE)).hasMessageStartingWith("The master is fetching");

    work();

    assertThat(source.path(FILE)).hasBinaryContent(BYTES);
  }

  private Thread stalledDownload() {
    hub.answers(exchange -> {
      exchange.send(BYTES, 1000);
      exchange.stall();
    });
    service.fetch(ENCODER);
    Thread download = DaemonThreads.unstarted("download", background.remove());
    download.start();
    await().until(() -> service.find(ENCODER).doneBytes() == 1000);
    return download;
  }

  /** For a hub that will not answer. */
  private void probeBriefly(Optional<Path> folder) {
    probeLimit = Duration.ofSeconds(1);
    service = service("http://" + hub.hostAndPort(), folder);
  }

  private WeightsService service(String endpoint, Optional<Path> folder) {
    Hub mirror = new Hub(Map.of("HF_ENDPOINT", endpoint), new Downloader(Map.of()), probeLimit);
    return new WeightsService(
        encoder -> List.of(FILE),
        new WeightsFinder(folder, cache, mirror, disk -> freeBytes),
        store,
        background::add,
        nanos::get);
  }

  private Answer lookUp(String runId) {
    return service.readiness().lookUp(runId, ENCODER);
  }

  private EncoderView fetched() {
    service.fetch(ENCODER);
    work();
    return service.find(ENCODER);
  }

  private void work() {
    background.remove().run();
  }
}
