package io.trainyard.data.idx;

import static io.trainyard.data.idx.IdxFileRole.TEST_IMAGES;
import static io.trainyard.data.idx.IdxFileRole.TEST_LABELS;
import static io.trainyard.data.idx.IdxFileRole.TRAIN_IMAGES;
import static io.trainyard.data.idx.IdxFileRole.TRAIN_LABELS;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.staging.ClassCounts;
import io.trainyard.data.staging.DatasetCheck;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.commons.io.IOUtils;

/**
 * A validated dataset of IDX files: each file by itself, images against labels, and test set
 * against training set. Thread-safe; closing it deletes the unpacked files.
 *
 * @param warnings problems that do not prevent training, one sentence each
 */
public record IdxDataset(
    List<Closeable> unpacked,
    IndexedItems training,
    Optional<IndexedItems> test,
    List<String> warnings,
    ClassCounts balance)
    implements Closeable {
  private static final ItemShape EMNIST_SHAPE = ItemShape.of(28, 28);

  /**
   * Opens and validates all files.
   *
   * @param stagingDir where gzip files are unpacked until the dataset is closed
   * @throws InvalidIdxFileException naming the file and the byte at fault
   */
  public static IdxDataset open(IdxFilePaths files, Path stagingDir, long maxBytes)
      throws IOException {
    List<Closeable> open = new ArrayList<>();
    try {
      Opener opener = new Opener(open, stagingDir, maxBytes);
      ImagesAndLabels training =
          opener.read(TRAIN_IMAGES, files.trainImages(), TRAIN_LABELS, files.trainLabels());
      Optional<ImagesAndLabels> test = Optional.empty();
      if (files.testImages() != null && files.testLabels() != null) {
        test =
            Optional.of(
                opener.read(TEST_IMAGES, files.testImages(), TEST_LABELS, files.testLabels()));
      }
      return checkAll(open, training, test, EmnistSet.ofFile(files.name()));
    } catch (IOException | RuntimeException e) {
      open.forEach(file -> IOUtils.closeQuietly(file, e::addSuppressed));
      throw e;
    }
  }

  @Override
  public void close() throws IOException {
    IOUtils.close(unpacked.toArray(Closeable[]::new));
  }

  private static IdxDataset checkAll(
      List<Closeable> open,
      ImagesAndLabels training,
      Optional<ImagesAndLabels> test,
      Optional<EmnistSet> emnist) {
    test.ifPresent(testSet -> checkSameShape(training.images(), testSet.images()));
    if (test.isEmpty() && training.images().items() < DatasetCheck.MIN_ITEMS_WITHOUT_TEST) {
      throw new InvalidIdxFileException(
          TRAIN_IMAGES,
          4,
          "has too few items to hold out a test set: add a test set or provide at least "
              + DatasetCheck.MIN_ITEMS_WITHOUT_TEST
              + " items",
          CodedReason.of(ReasonCode.TOO_FEW_ITEMS, DatasetCheck.MIN_ITEMS_WITHOUT_TEST));
    }
    // EMNIST's images are square; others with such a name are not turned.
    IdxClasses classes =
        IdxClasses.of(
            training.labels(),
            test.map(ImagesAndLabels::labels),
            emnist.filter(set -> training.images().itemShape().equals(EMNIST_SHAPE)));
    return new IdxDataset(
        open,
        training.source(classes),
        test.map(testSet -> testSet.source(classes)),
        classes.warnings(),
        classes.counts());
  }

  private static void checkSameShape(IdxImages training, IdxImages test) {
    if (!training.itemShape().equals(test.itemShape())) {
      throw new InvalidIdxFileException(
          test.role(),
          8,
          "has items of %s, but the training set's are %s"
              .formatted(test.itemShape(), training.itemShape()));
    }
  }

  private record Opener(List<Closeable> open, Path stagingDir, long maxBytes) {
    ImagesAndLabels read(
        IdxFileRole imageRole, Path imageFile, IdxFileRole labelRole, Path labelFile)
        throws IOException {
      IdxImages images = IdxImages.open(imageRole, imageFile, stagingDir, maxBytes);
      open.add(images);
      IdxLabels labels = IdxLabels.open(labelRole, labelFile, stagingDir, maxBytes);
      open.add(labels);
      if (images.items() != labels.items()) {
        throw new InvalidIdxFileException(
            labelRole,
            4,
            "has " + labels.items() + " labels for " + images.items() + " images",
            CodedReason.of(ReasonCode.IDX_COUNTS, labels.items(), images.items()));
      }
      return new ImagesAndLabels(images, labels);
    }
  }

  private record ImagesAndLabels(IdxImages images, IdxLabels labels) {
    IndexedItems source(IdxClasses classes) {
      return new IdxItemSource(images, labels, classes);
    }
  }

  private record IdxItemSource(IdxImages images, IdxLabels labels, IdxClasses labelling)
      implements IndexedItems {
    @Override
    public long items() {
      return images.items();
    }

    @Override
    public ItemShape itemShape() {
      return images.itemShape();
    }

    @Override
    public int classes() {
      return labelling.counts().names().size();
    }

    @Override
    public void read(long index, ByteBuffer into) throws IOException {
      if (labelling.emnist().isEmpty()) {
        images.read(index, into);
        return;
      }
      ByteBuffer sideways = ByteBuffer.allocate(itemShape().size());
      images.read(index, sideways);
      int rows = itemShape().length(0);
      int columns = itemShape().length(1);
      for (int i = 0; i < rows * columns; i++) {
        into.put(sideways.get(i % columns * rows + i / columns));
      }
    }

    @Override
    public int label(long index) throws IOException {
      return labels.label(index) - labelling.first();
    }
  }
}
