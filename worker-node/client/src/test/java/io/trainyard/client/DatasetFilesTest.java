package io.trainyard.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.trainyard.client.NewDataset.Content;
import io.trainyard.contract.dataset.UploadOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DatasetFilesTest {
  @TempDir Path folder;

  @Test
  void aFolderOfZippedExportsMayHaveRecordings() throws IOException {
    Path exports = Files.createDirectory(folder.resolve("exports"));
    Files.createFile(exports.resolve("monday.zip"));

    assertThat(FileToClassify.mayHaveRecordings(List.of(exports))).isTrue();
  }

  @Test
  void combinesSeveralIdxFilesIntoOneDataset() throws IOException {
    Path testLabels = file("t10k-labels-idx1-ubyte.gz");
    Path images = file("train-images-idx3-ubyte.gz");
    Path testImages = file("t10k-images-idx3-ubyte.gz");
    Path labels = file("train-labels-idx1-ubyte.gz");
    Path table = file("iris.csv");

    List<NewDataset> found =
        DatasetFiles.of(List.of(testLabels, images, table, testImages, labels));

    assertThat(found).hasSize(2);
    Content.Idx digits = (Content.Idx) found.get(0).content();
    assertThat(found.get(0).name()).isEqualTo(folder.getFileName().toString());
    assertThat(digits.training()).isEqualTo(new NewDataset.Split(images, labels));
    assertThat(digits.test()).contains(new NewDataset.Split(testImages, testLabels));
    assertThat(found.get(1).name()).isEqualTo("iris");
  }

  @Test
  void aPublishedPairOfRecordingsIsOneDataset() throws IOException {
    Path test = file("ECG_TEST.ts");
    Path training = file("ECG_TRAIN.ts");

    assertThat(DatasetFiles.of(List.of(test, training)))
        .containsExactly(
            new NewDataset(
                "ECG", new Content.Table(training, Optional.of(test)), UploadOptions.NONE));
  }

  @Test
  void findsIdxFilesInAFolder() throws IOException {
    file("emnist-letters-train-images-idx3-ubyte");
    file("emnist-letters-train-labels-idx1-ubyte");

    assertThat(DatasetFiles.of("letters", folder, null).content()).isInstanceOf(Content.Idx.class);
  }

  @Test
  void rejectsImagesWithoutLabels() throws IOException {
    Path images = file("train-images-idx3-ubyte.gz");

    assertThatThrownBy(() -> DatasetFiles.of(List.of(images)))
        .hasMessageContaining("come in pairs");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "raw_titanic.csv", "raw_titanic.TSV", "raw_titanic.txt", "raw_titanic.data",
        "raw_titanic.csv.gz", "raw_titanic.xlsx", "raw_titanic.ods", "raw_titanic.arff"
      })
  void recognisesTablesByTheirNames(String name) throws IOException {
    Path table = file(name);

    assertThat(DatasetFiles.of(List.of(table)))
        .containsExactly(
            new NewDataset(
                "raw_titanic", new Content.Table(table, Optional.empty()), UploadOptions.NONE));
  }

  @Test
  void readsTextFilesWithOtherEndingsAsTables() throws IOException {
    Path text = Files.writeString(folder.resolve("adult.test"), "39, State-gov, 77516, <=50K\n");
    Path binary = Files.write(folder.resolve("adult.dump"), new byte[] {65, 0, 66});

    assertThat(DatasetFiles.of("a", text, null).content()).isInstanceOf(Content.Table.class);
    assertThatThrownBy(() -> DatasetFiles.of("a", binary, null))
        .hasMessageContaining("does not look like a dataset");
  }

  @Test
  void looksIntoZipFiles() throws IOException {
    Path table = zip("titanic.zip", "data/", "data/titanic.csv", "__MACOSX/._titanic.csv");
    Path pictures = zip("flowers.zip", "rose/1.JPG", "labels.csv");
    Path tables = zip("kaggle.zip", "train.csv", "test.csv");
    Path nested = zip("more.zip", "flowers.zip");
    Path empty = zip("empty.zip");
    Path broken = Files.writeString(folder.resolve("page.zip"), "<html>");

    assertThat(DatasetFiles.of("a", table, null).content()).isInstanceOf(Content.Table.class);
    assertThat(DatasetFiles.nameOf(table)).isEqualTo("titanic");
    assertThat(DatasetFiles.of("a", pictures, null).content()).isInstanceOf(Content.Pictures.class);
    for (Path explainedByTheMaster : List.of(broken, nested, empty)) {
      assertThat(DatasetFiles.of("a", explainedByTheMaster, null).content())
          .isInstanceOf(Content.Pictures.class);
    }
    assertThatThrownBy(() -> DatasetFiles.of("a", tables, null))
        .hasMessageContaining("contains 2 tables, such as train.csv and test.csv");
  }

  @Test
  void takesParquetPartsForOneTable() throws IOException {
    Path zip = zip("parts.zip", "y=1/part-0.parquet", "y=2/part-0.parquet", "_SUCCESS");
    Path parts = folder.resolve("parts");
    Files.createFile(Files.createDirectories(parts.resolve("y=1")).resolve("part-0.parquet"));
    // The master names such a second table, which says more than "contains no pictures".
    Files.createFile(parts.resolve("answers.csv"));
    Files.createFile(parts.resolve("README.txt"));

    assertThat(DatasetFiles.of("a", zip, null).content()).isInstanceOf(Content.Table.class);
    assertThat(TextFiles.areAmong(List.of(parts))).isFalse();
    assertThat(FileToClassify.of(List.of(zip, parts)))
        .containsExactly(
            new FileToClassify(zip, FileToClassify.Kind.TABLE),
            new FileToClassify(parts, FileToClassify.Kind.TABLE));
  }

  @Test
  void saysWhatToDoWithOtherFiles() throws IOException {
    assertRefused("cats.rar", "cats.rar\" is a RAR archive: unpack it, and add the folder or file");
    assertRefused("cats.7Z", "cats.7Z\" is a 7-Zip archive: unpack it");
    assertRefused("cats.tar.gz", "is a compressed file: unpack it");
    assertRefused("survey.sav", "Save the table as .csv or .xlsx");
    assertRefused("cat.heic", "one folder of pictures for each class");
    assertRefused("x.npy", "x.npy is a single NumPy array");
    assertRefused("mnist.pkl", "mnist.pkl is a Python pickle");
    assertRefused("mnist.pkl.gz", "mnist.pkl.gz is a Python pickle");
  }

  @Test
  void knowsPicklesByTheirContent() throws IOException {
    Path batch = Files.write(folder.resolve("data_batch_1"), new byte[] {(byte) 0x80, 2, '}'});
    Path tensors = zip("training.pt", "archive/data.pkl");
    Path portuguese = Files.writeString(folder.resolve("frases.pt"), "texto,classe");

    for (Path pickle : List.of(batch, tensors)) {
      assertThatThrownBy(() -> DatasetFiles.of("a", pickle, null))
          .hasMessageContaining("is a Python pickle");
    }
    assertThat(DatasetFiles.of("a", portuguese, null).content()).isInstanceOf(Content.Table.class);
  }

  @Test
  void sendsNumpyFilesToTheMaster() throws IOException {
    Path npz = zip("digits.npz", "x.npy", "y.npy");

    assertThat(DatasetFiles.of(List.of(npz)))
        .extracting(NewDataset::name, NewDataset::content)
        .containsExactly(tuple("digits", new Content.Pictures(npz, Optional.empty())));
    assertThat(FileToClassify.of(List.of(npz)))
        .containsExactly(new FileToClassify(npz, FileToClassify.Kind.TABLE));
  }

  private void assertRefused(String name, String remedy) throws IOException {
    Path given = Files.writeString(folder.resolve(name), "text");
    assertThatThrownBy(() -> DatasetFiles.of("a", given, null)).hasMessageContaining(remedy);
  }

  @Test
  void sendsClipsWithTheirTablesAsAnArchiveAndExplainsASingleClip() throws IOException {
    Path zip = zip("clips.zip", "train.csv", "test.csv", "audio/1.wav", "audio/2.wav");
    Path clip = file("bark.mp3");

    assertThat(DatasetFiles.of("a", zip, null).content()).isInstanceOf(Content.Pictures.class);
    assertThatThrownBy(() -> DatasetFiles.of("a", clip, null)).hasMessageContaining("of clips");
  }

  private Path zip(String name, String... entries) throws IOException {
    Path file = folder.resolve(name);
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      for (String entry : entries) {
        zip.putNextEntry(new ZipEntry(entry));
      }
    }
    return file;
  }

  private Path file(String name) throws IOException {
    return Files.createFile(folder.resolve(name));
  }

  @Test
  void findsTheFilesOfEmnist() throws IOException {
    Path images = file("emnist-letters-train-images-idx3-ubyte.gz");
    Path labels = file("emnist-letters-train-labels-idx1-ubyte.gz");
    Path testImages = file("emnist-letters-test-images-idx3-ubyte.gz");
    Path testLabels = file("emnist-letters-test-labels-idx1-ubyte.gz");

    assertThat(DatasetFiles.of("letters", folder, null))
        .isEqualTo(NewDataset.of("letters", images, labels, testImages, testLabels));

    file("emnist-digits-train-images-idx3-ubyte.gz");
    assertThatThrownBy(() -> DatasetFiles.of("letters", folder, null))
        .hasMessageContaining("several datasets (emnist-");
  }
}
