package io.trainyard.desktop.page.datasets;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.client.NewDataset;
import io.trainyard.client.TransferProgress;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.UploadChange;
import io.trainyard.contract.dataset.UploadList;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.shared.dataset.DatasetApi;
import io.trainyard.desktop.shared.dataset.DatasetEntry;
import io.trainyard.desktop.task.TaskRunner;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatasetsViewModelTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  @TempDir Path folder;

  private final ExecutorService window = Executors.newSingleThreadExecutor();
  private final TaskRunner taskRunner = new TaskRunner(this::inWindow);
  private final Calls calls = new Calls();
  private final List<String> failures = new CopyOnWriteArrayList<>();
  private final DatasetsViewModel viewModel =
      new DatasetsViewModel(
          calls,
          taskRunner,
          new Translations(Language.ENGLISH),
          (what, failure) -> failures.add(what + ": " + failure.getMessage()));

  @AfterEach
  void stop() {
    // Stop the window thread first, so that it starts no new tasks.
    window.shutdownNow();
    taskRunner.close();
  }

  /** A cluster with the golden dataset that records all calls. */
  private static final class Calls extends DatasetApi {
    Calls() {
      super(FakeConnection.NONE);
    }

    final List<String> asked = new CopyOnWriteArrayList<>();
    final List<StagedUpload> staged = new ArrayList<>();
    @Nullable CountDownLatch held;
    volatile @Nullable CountDownLatch slowAnswer;
    @Nullable TrainyardException refusal;
    volatile @Nullable String secondName;

    @Override
    public DatasetList list() {
      DatasetList all = golden(Route.DATASETS, DatasetList.class);
      String further = secondName;
      return further == null ? all : withName(all, further);
    }

    private static DatasetList withName(DatasetList all, String further) {
      return new DatasetList(
          all.datasets().stream().map(dataset -> dataset.withName(further)).toList(),
          all.storing(),
          null);
    }

    @Override
    public UploadList uploads() {
      UploadList answer = new UploadList(staged);
      asked.add("uploads");
      hold(slowAnswer);
      return answer;
    }

    @Override
    public SampleList samples(DatasetView dataset) {
      asked.add("samples");
      return golden(Route.DATASET_SAMPLES, SampleList.class);
    }

    @Override
    public StagedUpload stage(NewDataset dataset, TransferProgress progress) {
      String label = dataset.options().label();
      asked.add("stage " + dataset.name() + (label == null ? "" : " by " + label));
      progress.moved(30, 100);
      hold(held);
      if (refusal != null) {
        throw refusal;
      }
      StagedUpload upload = golden(Route.UPLOAD_STAGE, StagedUpload.class);
      staged.add(upload);
      return upload;
    }

    @Override
    public StagedUpload change(String upload, UploadChange change) {
      throw new UnsupportedOperationException();
    }

    @Override
    public StoreAnswer publish(String upload, boolean leaveOutFaults) {
      asked.add("publish " + upload + " " + leaveOutFaults);
      staged.clear();
      return golden(Route.UPLOAD_PUBLISH, StoreAnswer.class);
    }

    @Override
    public void discard(String upload) {
      asked.add("discard " + upload);
      staged.clear();
    }

    @Override
    public void remove(String dataset) {
      asked.add("remove");
      throw new TrainyardException(ErrorCode.IN_USE, "It is used by run-7.");
    }

    private static void hold(@Nullable CountDownLatch latch) {
      if (latch != null) {
        try {
          latch.await();
        } catch (InterruptedException e) {
          throw new TrainyardException(ErrorCode.OUTCOME_UNKNOWN, "interrupted", e);
        }
      }
    }

    private static <T> T golden(Route route, Class<T> type) {
      try {
        return Json.read(Golden.answer(route).orElseThrow(), type);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private void inWindow(Runnable work) {
    try {
      window.execute(work);
    } catch (RejectedExecutionException e) {
      // The test has ended.
    }
  }

  private static ConditionFactory await() {
    return Awaitility.await().atMost(LIMIT);
  }

  private List<String> keys() {
    return viewModel.entries().get().stream()
        .map(datasetEntry -> datasetEntry.getClass().getSimpleName() + " " + datasetEntry.name())
        .toList();
  }

  @Test
  void listsDatasetsAndSelectsTheFirst() {
    inWindow(viewModel::refresh);

    await().until(() -> viewModel.samples().get().isPresent());
    assertThat(keys()).containsExactly("BeingStored fashion", "Stored mnist");
    assertThat(viewModel.selected().get().orElseThrow().name()).isEqualTo("mnist");
    assertThat(viewModel.loaded().get()).isTrue();
  }

  @Test
  void listsAllNamesOfADataset() {
    calls.secondName = "digits";

    inWindow(viewModel::refresh);

    await().until(() -> keys().contains("Stored mnist, digits"));
  }

  @Test
  void showsUploadProgressThenPreviewThenTheSavedDataset() throws IOException {
    Path table = Files.writeString(folder.resolve("iris.csv"), "1,a\n");
    CountDownLatch held = new CountDownLatch(1);
    calls.held = held;
    inWindow(() -> viewModel.upload(List.of(table), dataset -> dataset));
    await().until(() -> keys().equals(List.of("Uploading iris")));
    DatasetEntry.Uploading uploading = (DatasetEntry.Uploading) viewModel.entries().get().get(0);
    await().until(() -> uploading.task().fraction().get() == 0.3);

    held.countDown();
    await()
        .until(() ->
            viewModel.selected().get().filter(DatasetEntry.Staged.class::isInstance).isPresent());
    assertThat(keys()).containsExactly("Staged iris");

    calls.staged.clear();
    inWindow(() -> viewModel.uploadSaved("gone", "none"));
    await().until(() -> keys().contains("Stored mnist"));
    assertThat(keys()).doesNotContain("Staged iris");
    assertThat(failures).isEmpty();
  }

  @Test
  void ignoresAListThatIsOlderThanASavedUpload() {
    DatasetEntry.Staged waiting =
        new DatasetEntry.Staged(Calls.golden(Route.UPLOAD_STAGE, StagedUpload.class));
    calls.staged.add(waiting.upload());
    CountDownLatch slow = new CountDownLatch(1);
    calls.slowAnswer = slow;
    inWindow(() -> viewModel.select(waiting));
    inWindow(viewModel::refresh);
    await().until(() -> calls.asked.contains("uploads"));

    calls.staged.clear();
    inWindow(() -> viewModel.uploadSaved("gone", "none"));
    await().until(() -> viewModel.selected().get().isEmpty());
    slow.countDown();

    await().until(() -> keys().contains("Stored mnist"));
    assertThat(keys()).doesNotContain("Staged iris");
  }

  @Test
  void keepsANewUploadWhenAnOlderListArrives() throws IOException {
    Path table = Files.writeString(folder.resolve("iris.csv"), "1,a\n");
    CountDownLatch slow = new CountDownLatch(1);
    calls.slowAnswer = slow;
    inWindow(viewModel::refresh);
    await().until(() -> calls.asked.contains("uploads"));

    inWindow(() -> viewModel.upload(List.of(table), dataset -> dataset));
    await().until(() -> keys().equals(List.of("Staged iris")));
    slow.countDown();

    await().until(() -> keys().contains("Stored mnist"));
    assertThat(keys()).contains("Staged iris");
  }

  @Test
  void uploadsEachFileAsADatasetAndPairsOfIdxFilesAsOne() throws IOException {
    Path digits = Files.createDirectory(folder.resolve("digits"));
    Path images = Files.createFile(digits.resolve("train-images-idx3-ubyte"));
    Path labels = Files.createFile(digits.resolve("train-labels-idx1-ubyte"));
    Path table = Files.writeString(folder.resolve("iris.csv"), "1,a\n");

    inWindow(() -> viewModel.upload(List.of(images, table, labels), dataset -> dataset));

    await().until(() -> calls.asked.containsAll(List.of("stage digits", "stage iris")));
    assertThat(failures).isEmpty();
  }

  @Test
  void cancelsAnUpload() throws IOException {
    Path table = Files.writeString(folder.resolve("iris.csv"), "1,a\n");
    calls.held = new CountDownLatch(1);
    inWindow(() -> viewModel.upload(List.of(table), dataset -> dataset));
    await().until(() -> calls.asked.contains("stage iris"));

    inWindow(() -> ((DatasetEntry.Uploading) viewModel.entries().get().get(0)).task().cancel());

    await().until(() -> viewModel.entries().get().isEmpty());
    assertThat(calls.staged).isEmpty();
    assertThat(failures).isEmpty();
  }

  @Test
  void removesAnUploadThatIsCancelledInTheStatusBar() throws IOException {
    Path table = Files.writeString(folder.resolve("iris.csv"), "1,a\n");
    calls.held = new CountDownLatch(1);
    inWindow(() -> viewModel.upload(List.of(table), dataset -> dataset));
    await().until(() -> calls.asked.contains("stage iris"));

    inWindow(() -> taskRunner.listed().get(0).cancel());

    await().until(() -> viewModel.entries().get().isEmpty());
  }

  @Test
  void listsRefusedUploadsUntilTheyAreDismissed() throws IOException {
    Path table = Files.writeString(folder.resolve("words.csv"), "a,b\n");
    calls.refusal = new TrainyardException(ErrorCode.INVALID_DATASET, "words.csv holds no row.");

    inWindow(() -> viewModel.upload(List.of(table), dataset -> dataset));
    inWindow(() -> viewModel.upload(List.of(folder.resolve("gone.csv")), dataset -> dataset));

    await().until(() -> keys().size() == 2 && keys().contains("Failed words"));
    assertThat(keys()).contains("Failed gone.csv");
    inWindow(() ->
        List.copyOf(viewModel.entries().get())
            .forEach(entry -> viewModel.dismiss((DatasetEntry.Failed) entry)));
    await().until(() -> viewModel.entries().get().isEmpty());
    assertThat(failures).isEmpty();
  }

  @Test
  void uploadsATableAgainWithTheSelectedClassColumn() throws IOException {
    Path table = Files.writeString(folder.resolve("tips.csv"), "sex,day\n");
    Problem question = Problem.of(ErrorCode.INVALID_DATASET, "Which column?", "label", null);
    calls.refusal = new TrainyardException(question.withChoices(List.of("sex", "day")), null);
    inWindow(() -> viewModel.upload(List.of(table), dataset -> dataset));
    await().until(() -> keys().contains("Failed tips"));
    DatasetEntry.Failed asks = (DatasetEntry.Failed) viewModel.entries().get().get(0);
    calls.refusal = null;

    inWindow(() -> viewModel.selectClass(asks, asks.classColumns().get(1)));

    await().until(() -> calls.asked.contains("stage tips by day"));
    await().until(() -> !keys().contains("Failed tips"));
  }

  @Test
  void keepsADatasetThatARunUses() {
    inWindow(viewModel::refresh);
    await().until(() -> viewModel.selected().get().isPresent());

    inWindow(() ->
        viewModel.remove(
            "mnist", ((DatasetEntry.Stored) viewModel.selected().get().orElseThrow()).view().id()));

    await().until(() -> !failures.isEmpty());
    assertThat(failures).containsExactly("Delete mnist: It is used by run-7.");
    assertThat(keys()).contains("Stored mnist");
  }

  @Test
  void anUploadThatEndsDoesNotTakeTheSelectionFromAnotherEntry() throws Exception {
    Path table = Files.writeString(folder.resolve("iris.csv"), "1,a\n");
    CountDownLatch held = new CountDownLatch(1);
    calls.held = held;
    inWindow(viewModel::refresh);
    inWindow(() -> viewModel.upload(List.of(table), dataset -> dataset));
    await().until(() -> keys().containsAll(List.of("Uploading iris", "Stored mnist")));
    inWindow(() -> viewModel.select(viewModel.entries().get().get(keys().indexOf("Stored mnist"))));

    held.countDown();

    await().until(() -> keys().contains("Staged iris"));
    assertThat(window.submit(() -> viewModel.selected().get().orElseThrow().name()).get())
        .isEqualTo("mnist");
  }
}
