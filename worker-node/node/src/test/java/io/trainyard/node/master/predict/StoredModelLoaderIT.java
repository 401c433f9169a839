package io.trainyard.node.master.predict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.model.Prediction;
import io.trainyard.data.kind.Item;
import io.trainyard.node.run.RunScenario;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.testing.TestStores;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Predictions with a model in real stores. */
class StoredModelLoaderIT {
  private static final Item BLANK = new Item.Values(Collections.nCopies(16, 0), 0);

  @Test
  void predictsWithAStoredModelAndReportsAMissingOne() throws Exception {
    try (TestStores stores = TestStores.embedded()) {
      BlobStore store = stores.stores().blobs();
      byte[] file = SmallModel.file(7);
      BlobRecord blob = store.putVerified(BlobKind.MODEL, ByteBuffer.wrap(file), Map.of());
      RunScenario scenario = new RunScenario();
      Owner owner = scenario.worker("worker-1");
      scenario
          .running("run-a", owner)
          .then(new Succeeded("run-a", 1, owner, SmallModel.result(blob.id(), file.length)));

      Prediction prediction = predictions(scenario, store).predict("run-a", BLANK);

      assertThat(prediction.blobId()).isEqualTo(blob.id());
      assertThat(prediction.classes()).hasSize(SmallModel.LABELS.size());
      store.remove(blob.id());
      assertThatThrownBy(() -> predictions(scenario, store).predict("run-a", BLANK))
          .hasMessageContaining("does not exist any more");
    }
  }

  private static PredictionService predictions(RunScenario scenario, BlobStore store) {
    return new PredictionService(
        scenario::registry,
        new StoredModelLoader(store::copyTo),
        new FakeEncoder().loaded,
        id -> {
          throw new AssertionError("a model of pictures needs no manifest");
        },
        manifest -> Stream.empty(),
        Runnable::run,
        System::nanoTime);
  }
}
