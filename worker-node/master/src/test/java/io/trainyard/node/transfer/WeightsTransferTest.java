package io.trainyard.node.transfer;

import static io.trainyard.node.transfer.TwoClusters.CHILD;
import static io.trainyard.node.transfer.TwoClusters.RUN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.transfer.ImportAnswer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init")
class WeightsTransferTest {
  private static final String ID = InMemoryStore.WEIGHTS.sha256();

  @TempDir Path folder;
  private final TwoClusters clusters = new TwoClusters();

  @BeforeEach
  void trainWithAnEncoder() throws IOException {
    clusters.storeThere.put(InMemoryStore.WEIGHTS_TEXT.getBytes(StandardCharsets.UTF_8));
    clusters.addSucceededRun(CHILD, null);
    clusters.settings = new Hyperparameters(1, 8, 0.001, 1, Map.of("encoder", "resnet18"));
    clusters.addSucceededRun(RUN, null);
  }

  @Test
  void weightsTravelOnlyWithARunThatUsesThem() throws IOException {
    transfer(CHILD);
    assertThat(clusters.storeHere.blobs).doesNotContainKey(ID);

    transfer(RUN);
    assertThat(clusters.storeHere.blobs.get(ID)).isEqualTo(clusters.storeThere.blobs.get(ID));
  }

  @Test
  void runIsImportedAlsoWithoutItsWeights() throws IOException {
    clusters.storeThere.blobs.remove(ID);

    assertThat(transfer(RUN).status()).isEqualTo(ImportAnswer.IMPORTED);
  }

  @Test
  void storesNothingOfAnExportWithOtherWeights() {
    clusters.storeThere.blobs.put(ID, new byte[InMemoryStore.WEIGHTS_TEXT.length()]);

    assertThatThrownBy(() -> transfer(RUN)).hasMessageContaining("whose name is not its hash");
    assertThat(clusters.storeHere.isEmpty()).isTrue();
  }

  private ImportAnswer transfer(String run) throws IOException {
    return clusters.importFile(clusters.export(folder.resolve(run + ".zip"), run));
  }
}
