package io.trainyard.tools.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskSampleTest {
  @TempDir Path home;

  private void write(String path, int bytes) throws IOException {
    Path file = home.resolve("box-full").resolve(path).normalize();
    Files.createDirectories(file.getParent());
    Files.write(file, new byte[bytes]);
  }

  @Test
  void sumsUpTopicsAndPartsOverAllReplicasWithoutSparseIndexes() throws IOException {
    write("data/kafka-1/trainyard.metrics-0/00000000000000000000.log", 1);
    write("data/kafka-2/trainyard.metrics-5/00000000000000000070.log.deleted", 2);
    write("data/kafka-1/__consumer_offsets-3/00000000000000000000.log", 4);
    write("data/kafka-1/trainyard.metrics-0/00000000000000000000.timeindex", 8);
    write("data/kafka-1/meta.properties", 16);
    write("data/cassandra-1/data/trainyard/blob_parts-0a1b/nb-1-big-Data.db", 32);
    write("data/cassandra-2/data/trainyard/blob_parts-0a1b/nb-1-big-Data.db", 64);
    write("data/cassandra-2/commitlog/CommitLog-7-1.log", 128);
    write("data/cassandra-2/data/system/local-7ad5/nb-1-big-Data.db", 256);
    write("log/master.log", 512);
    write("../cache/mnist/images", 1024);

    DiskSample sample = DiskSample.of(home, home.resolve("box-full"));

    assertThat(sample.topics())
        .isEqualTo(Map.of("trainyard.metrics", 3L, "__consumer_offsets", 4L));
    assertThat(sample.parts())
        .isEqualTo(
            Map.of(
                "kafka topics", 7L,
                "kafka other", 16L,
                "cassandra table blob_parts", 96L,
                "cassandra commitlog", 128L,
                "cassandra other", 256L,
                "logs of services", 512L,
                "other", 1024L));
    assertThat(sample.total()).isEqualTo(2039);
  }

  @Test
  void comparesEachPartEarlyAndLateEvenIfItIsMissingAtTimes() {
    List<Map<String, Long>> samples =
        List.of(Map.of("b", 9L), Map.of("b", 2L), Map.of("b", 3L), Map.of("a", 7L, "b", 4L));

    assertThat(StoredSize.of(samples))
        .containsExactly(new StoredSize("a", 0, 7, 7, 7), new StoredSize("b", 2, 4, 1, 9));
  }

  @Test
  void onlyANewClusterGetsAShortRetentionOfTopics() {
    assertThat(SoakCluster.retention(home.resolve("new")))
        .containsKey("TRAINYARD_RETENTION_TOPIC_MINUTES");
    assertThat(SoakCluster.retention(home))
        .containsOnlyKeys("TRAINYARD_RETENTION_DELETED_RUN_MINUTES");
  }
}
