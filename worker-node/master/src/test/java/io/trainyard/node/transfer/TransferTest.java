package io.trainyard.node.transfer;

import static io.trainyard.node.transfer.TwoClusters.CHILD;
import static io.trainyard.node.transfer.TwoClusters.RUN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.ModelLabelled;
import io.trainyard.contract.journal.JournalEvent.Removed;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.transfer.ImportAnswer;
import io.trainyard.contract.transfer.ImportAnswer.ImportedRun;
import io.trainyard.node.run.RunViews;
import io.trainyard.node.service.ExportRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class TransferTest {
  @TempDir Path folder;
  private final TwoClusters clusters = new TwoClusters();

  @BeforeEach
  void learn() throws IOException {
    clusters.addSucceededRun(RUN, null);
  }

  private Path export(String... runs) throws IOException {
    return clusters.export(folder.resolve("export.zip"), runs);
  }

  @Test
  void importsARunWithItsModelHistoryLabelsAndDataset() throws IOException {
    clusters.there.scenario.then(new ModelLabelled(RUN, "production"));

    ImportAnswer answer = clusters.importFile(export(RUN));

    assertThat(answer.status()).isEqualTo("imported");
    assertThat(answer.cluster()).isEqualTo("there");
    assertThat(answer.runs())
        .containsExactly(new ImportedRun("imported", RUN, RUN, null, List.of()));
    RunView was = RunViews.of(clusters.there.scenario.run(RUN), null, null);
    RunView is = RunViews.of(clusters.here.scenario.run(RUN), null, null);
    assertThat(is.result()).isEqualTo(was.result());
    assertThat(is.datasetId()).isEqualTo(clusters.dataset.id());
    assertThat(clusters.here.registry().labelsOf(RUN)).containsExactly("production");
    assertThat(clusters.storeHere.metrics).isEqualTo(clusters.storeThere.metrics);
    assertThat(clusters.storeHere.lines).isEqualTo(clusters.storeThere.lines);
    assertThat(clusters.storeHere.blobs.keySet()).isEqualTo(clusters.storeThere.blobs.keySet());
    assertThat(clusters.storeHere.datasets).containsKey(clusters.dataset.id());
    try (var files = Files.list(folder)) {
      assertThat(files).as("no unpacked files stay").hasSize(1);
    }
  }

  @Test
  void aRepeatedImportChangesNothing() throws IOException {
    Path file = export(RUN);
    clusters.importFile(file);
    int events = clusters.here.appended.size();

    ImportAnswer again = clusters.importFile(file);

    assertThat(again.status()).isEqualTo("present");
    assertThat(again.runs().get(0).status()).isEqualTo("present");
    assertThat(again.datasets().get(0).status()).isEqualTo("present");
    assertThat(clusters.here.appended).hasSize(events);
    assertThat(clusters.storeHere.metrics).hasSize(2);
  }

  @Test
  void aRunWithATakenIdGetsANewOneAndItsChildrenReferToIt() throws IOException {
    clusters.addSucceededRun(CHILD, new Lineage(RUN, Lineage.Kind.CLONE));
    clusters
        .here
        .scenario
        .submitted(RUN)
        .then(new CancelRequested(RUN, null, null))
        .then(new Removed(RUN));
    Path file = export(CHILD, RUN);

    List<ImportedRun> runs = clusters.importFile(file).runs();

    String id = runs.get(0).runId();
    assertThat(runs.get(0).exportedAs()).isEqualTo(RUN);
    assertThat(id).isNotEqualTo(RUN).matches("[0-9a-f]{16}");
    assertThat(clusters.here.scenario.run(CHILD).submission().parent())
        .isEqualTo(new Lineage(id, Lineage.Kind.CLONE));
    assertThat(clusters.storeHere.metrics).extracting(Metric::runId).containsOnly(id, CHILD);
    assertThat(clusters.importFile(file).status()).isEqualTo("present");
  }

  @Test
  void rejectsAnInvalidRequestBeforeTheFirstByte() {
    clusters.there.scenario.submitted("waits");

    assertRefused(ErrorCode.ILLEGAL_TRANSITION, List.of(RUN, "waits"), List.of());
    assertRefused(ErrorCode.RUN_NOT_FOUND, List.of("none"), List.of());
    assertRefused(ErrorCode.MODEL_NOT_FOUND, List.of(), List.of("waits"));
    assertRefused(ErrorCode.INVALID_REQUEST, List.of(), List.of());
  }

  /** A failed import must not delete the data that a concurrent one has published. */
  @Test
  void aFailedImportKeepsTheRunsOfAConcurrentOne() throws IOException {
    Path file = export(RUN);
    ImportDestination breaksOff =
        targets(() -> {
          clusters.importFile(file);
          throw new TrainyardException(ErrorCode.CASSANDRA_UNAVAILABLE, "Gone.");
        });

    assertThatThrownBy(() -> new Importer(clusters.here, breaksOff).importFile(file))
        .hasMessage("Gone.");

    assertThat(clusters.here.scenario.run(RUN).hasModel()).isTrue();
    assertThat(clusters.storeHere.metrics).isNotEmpty();
  }

  /** Without the lock, the failing import would delete what the second one has stored already. */
  @Test
  void anImportWaitsWhileAnotherOneStoresARun() throws Exception {
    Path file = export(RUN);
    Path same = clusters.export(Files.createDirectory(folder.resolve("2")).resolve("2.zip"), RUN);
    Importer[] importer = new Importer[1];
    FutureTask<ImportAnswer> again = new FutureTask<>(() -> importer[0].importFile(same));
    Thread second = new Thread(again, "second import");
    ImportDestination breaksOffOnce =
        targets(() -> {
          if (second.getState() == Thread.State.NEW) {
            second.start();
            await().until(() -> second.getState() == Thread.State.BLOCKED);
            throw new TrainyardException(ErrorCode.CASSANDRA_UNAVAILABLE, "Gone.");
          }
        });
    importer[0] = new Importer(clusters.here, breaksOffOnce);

    assertThatThrownBy(() -> importer[0].importFile(file)).hasMessage("Gone.");

    assertThat(again.get().status()).isEqualTo("imported");
    assertThat(clusters.storeHere.metrics).isEqualTo(clusters.storeThere.metrics);
    assertThat(clusters.storeHere.lines).isEqualTo(clusters.storeThere.lines);
  }

  /** The store of this cluster, with an action before log lines are stored. */
  private ImportDestination targets(Executable beforeLogs) {
    return (ImportDestination)
        Proxy.newProxyInstance(
            ImportDestination.class.getClassLoader(),
            new Class<?>[] {ImportDestination.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("appendLogs")) {
                beforeLogs.execute();
              }
              return method.invoke(clusters.storeHere, arguments);
            });
  }

  @Test
  void reportsAFailingDiskAsInsufficientStorage() throws IOException {
    Path file = export(RUN);
    Files.createDirectory(folder.resolve("blob-1"));

    assertThatThrownBy(() -> clusters.importFile(file))
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.INSUFFICIENT_STORAGE));
    assertThat(clusters.storeHere.isEmpty()).isTrue();
  }

  private void assertRefused(ErrorCode code, List<String> runs, List<String> models) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    assertThatThrownBy(
            () -> clusters.export(new ExportRequest(runs, models, List.of(), true, false), out))
        .isInstanceOfSatisfying(
            TrainyardException.class, e -> assertThat(e.code()).isEqualTo(code));
    assertThat(out.size()).isZero();
  }
}
