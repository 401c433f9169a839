package io.trainyard.node.weights;

import static io.trainyard.node.weights.InMemoryWeights.BYTES;
import static io.trainyard.node.weights.InMemoryWeights.FILE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.error.ErrorType;
import io.trainyard.contract.error.TrainyardException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init")
class LocalWeightsTest {
  @TempDir Path folder;
  private final InMemoryWeights store = new InMemoryWeights();

  @Test
  void nodesOfOneComputerCopyAFileOnce() {
    store.files.put(FILE, BYTES);

    List<Path> paths =
        IntStream.range(0, 8)
            .parallel()
            .mapToObj(node -> new LocalWeights(folder, store).path(FILE))
            .toList();

    assertThat(paths).allSatisfy(path -> assertThat(path).hasBinaryContent(BYTES));
    assertThat(store.copies).hasValue(1);
  }

  @Test
  void replacesACopyThatWasDamaged() throws IOException {
    store.files.put(FILE, BYTES);
    LocalWeights weights = new LocalWeights(folder, store);
    Path copy = Files.write(weights.path(FILE), new byte[BYTES.length]);
    Files.setLastModifiedTime(copy, FileTime.fromMillis(1000));

    assertThat(weights.path(FILE)).hasBinaryContent(BYTES);
  }

  @Test
  void failsTemporarilyWhileTheFileIsNotStored() {
    assertThatThrownBy(() -> new LocalWeights(folder, store).path(FILE))
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> assertThat(e.code().type()).isEqualTo(ErrorType.EXTERNAL));
  }

  @Test
  void leavesNoHalfOfACopy() {
    store.files.put(FILE, BYTES);
    store.down = true;

    assertThatThrownBy(() -> new LocalWeights(folder, store).path(FILE))
        .hasMessageContaining("Cassandra");

    assertThat(folder.toFile().list()).containsExactly(FILE.sha256() + ".lock");
  }
}
