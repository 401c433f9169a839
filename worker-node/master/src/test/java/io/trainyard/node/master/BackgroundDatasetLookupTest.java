package io.trainyard.node.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ChunkMap;
import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.Storing;
import io.trainyard.contract.dataset.Storing.Step;
import io.trainyard.contract.dataset.VersionAnswer;
import io.trainyard.contract.dataset.VersionRequest;
import io.trainyard.contract.dataset.WarmAnswer;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.Split;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.node.master.assignment.DatasetReadiness;
import io.trainyard.node.run.StateExplanation;
import io.trainyard.node.service.DatasetUpload;
import io.trainyard.node.service.Datasets;
import io.trainyard.node.service.MnistSourceChoice;
import io.trainyard.node.service.UploadedFile;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackgroundDatasetLookupTest {
  private final Queue<Runnable> background = new ArrayDeque<>();
  private final StoringDatasets datasets = new StoringDatasets();
  private final BackgroundDatasetLookup gate =
      new BackgroundDatasetLookup(datasets, background::add, new ManualTimer());

  /** A dataset store that asks for the wait reason while it stores. */
  private final class StoringDatasets implements Datasets {
    @Override
    public void checkRoomFor(DatasetManifest manifest, Embedding embedding) {}

    private List<Storing> storing = List.of();
    private String reasonMeanwhile = "";
    private boolean mnistIsMissing;
    private ErrorCode failure = ErrorCode.DATASET_NOT_FOUND;

    @Override
    public ChunkMap chunks(String ref) {
      throw new UnsupportedOperationException();
    }

    @Override
    public SampleList items(String ref, Split split, List<Long> positions, int pictureSide) {
      throw new UnsupportedOperationException();
    }

    @Override
    public SampleList samples(String ref) {
      throw new UnsupportedOperationException();
    }

    @Override
    public StoreAnswer storeMnist(MnistSourceChoice source) {
      if (mnistIsMissing) {
        throw new TrainyardException(ErrorCode.MNIST_UNAVAILABLE, "Tried: folder /data.");
      }
      storing = List.of(new Storing("mnist", Step.STORING, 31_805, 70_000));
      reasonMeanwhile = reason();
      storing = List.of();
      return new StoreAnswer(
          "stored", "f5", "mnist", "x", false, 70_000, 12, 5, 4, 1, 2.0, null, null);
    }

    @Override
    public StoreAnswer add(DatasetUpload upload) {
      throw new UnsupportedOperationException();
    }

    @Override
    public VersionAnswer addVersion(
        String base, VersionRequest changes, List<UploadedFile> files, Path scratch) {
      throw new UnsupportedOperationException();
    }

    @Override
    public DatasetList list() {
      return new DatasetList(List.of(), storing, null);
    }

    @Override
    public List<Storing> storing() {
      return storing;
    }

    @Override
    public DatasetView find(String ref) {
      throw new TrainyardException(failure, "There is no dataset " + ref);
    }

    @Override
    public DatasetManifest manifest(String id) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void remove(String ref) {
      throw new UnsupportedOperationException();
    }

    @Override
    public WarmAnswer warm(String ref) {
      throw new UnsupportedOperationException();
    }
  }

  private String reason() {
    return gate.lookUp("mnist") instanceof DatasetReadiness.Answer.Pending pending
        ? pending.reason().sentence()
        : "";
  }

  @Test
  void waitReasonContainsTheProgressOfTheIngest() {
    assertThat(reason()).isEqualTo("waits for dataset mnist to be found");

    background.remove().run();

    assertThat(datasets.reasonMeanwhile)
        .isEqualTo("waits for MNIST, which the master is storing (31,805 of 70,000 items)");
    assertThat(gate.lookUp("mnist")).isEqualTo(new DatasetReadiness.Answer.Ready("f5", List.of()));
    assertThat(background).isEmpty();
  }

  @Test
  void tellsWhereMnistWasSearched() {
    datasets.mnistIsMissing = true;
    gate.lookUp("mnist");
    background.remove().run();

    assertThat(gate.lookUp("mnist"))
        .isEqualTo(
            new DatasetReadiness.Answer.Missing(
                new StateExplanation(
                    "waits for dataset mnist: Tried: folder /data.",
                    CodedReason.of(ReasonCode.MNIST_MISSING, "Tried: folder /data."))));
  }

  @ParameterizedTest
  @CsvSource({
    "DATASET_NOT_FOUND, DATASET_MISSING",
    "CASSANDRA_UNAVAILABLE, DATASET_STORE_DOWN",
  })
  void tellsWhyADatasetIsUnavailableWithACode(ErrorCode failure, ReasonCode expected) {
    datasets.failure = failure;
    gate.lookUp("flowers");
    background.remove().run();

    assertThat(gate.lookUp("flowers"))
        .isEqualTo(
            new DatasetReadiness.Answer.Missing(
                new StateExplanation(
                    "waits for dataset flowers: There is no dataset flowers",
                    CodedReason.of(expected, "flowers"))));
  }
}
