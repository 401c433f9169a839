package io.trainyard.localcluster.storage;

import static io.trainyard.localcluster.storage.Homes.BLOB;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.cluster.StorageReport;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.storage.HomeStorage.Part;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HomeStorageTest {
  private static final long MB = 1_000_000;

  @TempDir Path folder;

  @Test
  void freeingDeletesOnlyFinishedCopies() throws IOException {
    TrainyardHome home =
        new Homes(folder)
            .with(
                "home",
                BLOB,
                "cache/weights/1",
                "cache/weights/2.part",
                "cache/natives/3",
                "box-default.old-1/4");
    HomeStorage storage = new HomeStorage(home);
    HomeStorage.Sizes before = storage.measure(new StorageReport(7, 0, 0, 0, 0, 0));

    storage.deleteCopies();

    assertThat(before.freeable()).isEqualTo("home cache/weights/1".length());
    assertThat(before.parts())
        .containsEntry(Part.DATABASES, ("home " + BLOB).length() - 7L)
        .containsKey(Part.OLD_DATA);
    assertThat(storage.measure(null).total()).isEqualTo(before.total() - before.freeable());
  }

  @Test
  void allFormerDataCountsAsSuchAndCanBeDeleted() throws IOException {
    TrainyardHome home =
        new Homes(folder)
            .with(
                "home",
                BLOB,
                "before-restore-1/box-embedded/x",
                "box-default.old-1/y",
                "box-embedded/data/store/replaced-1/trainyard.db");
    HomeStorage.Sizes before = new HomeStorage(home).measure(null);
    FormerData former = new FormerData(home);

    former.delete(former.folders());

    assertThat(before.parts()).containsEntry(Part.DATABASES, (long) ("home " + BLOB).length());
    assertThat(new HomeStorage(home).measure(null).total())
        .isEqualTo(before.total() - before.former());
    assertThat(Homes.filesIn(home.folder())).containsOnlyKeys(BLOB);
  }

  @ParameterizedTest
  @CsvSource({
    "100, 0, 0, 32", // Nothing was deleted.
    "30, 0, 70, 32", // A dataset was deleted.
    "30, 5, 70, 32", // A run too, whose model waits for the garbage collection.
    "110, 0, 0, 22" // The newest dataset is only in the commit log.
  })
  void whatCassandraStillKeepsIsNoJournal(long datasets, long waiting, long deleted, long log)
      throws IOException {
    Map<String, Long> sizes =
        Map.of(
            "box-default/data/cassandra-1/data/trainyard/blob_parts-1f/nb-1-big-Data.db", 100 * MB,
            "box-default/data/cassandra-1/commitlog/CommitLog-7-1.log", 32 * MB,
            "box-default/data/kafka-1/journal-0/0.log", 2 * MB);
    TrainyardHome home = new Homes(folder).with("home", sizes.keySet().toArray(String[]::new));
    for (Map.Entry<String, Long> size : sizes.entrySet()) {
      try (RandomAccessFile file =
          new RandomAccessFile(home.folder().resolve(size.getKey()).toFile(), "rw")) {
        file.setLength(size.getValue());
      }
    }

    Map<Part, Long> parts =
        new HomeStorage(home)
            .measure(new StorageReport(datasets * MB, 0, 0, 0, 0, waiting * MB))
            .parts();

    assertThat(parts.getOrDefault(Part.DELETED, 0L)).isEqualTo(deleted * MB);
    assertThat(parts)
        .containsEntry(Part.COMMIT_LOG, log * MB)
        .containsEntry(Part.DATABASES, 2 * MB);
  }
}
