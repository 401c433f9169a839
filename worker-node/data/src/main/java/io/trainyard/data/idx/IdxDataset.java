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
import io.trainyard.data.staging.CloseOnFailure;
import io.trainyard.data.staging.ItemStaging;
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
    return CloseOnFailure.get(
        () -> IOUtils.close(open.toArray(Closeable[]::new)),
        () -> checkAll(files, new Opener(open, stagingDir, maxBytes)));
  }

  @Override
  public void close() throws IOException {
    IOUtils.close(unpacked.toArray(Closeable[]::new));
  }

  private static IdxDataset checkAll(IdxFilePaths files, Opener opener) throws IOException {
    ImagesAndLabels training =
        opener.read(TRAIN_IMAGES, files.trainImages(), TRAIN_LABELS, files.trainLabels());
    Optional<ImagesAndLabels> test =
        files.testImages() == null || files.testLabels() == null
            ? Optional.empty()
            : Optional.of(
                opener.read(TEST_IMAGES, files.testImages(), TEST_LABELS, files.testLabels()));
    ItemShape shape = training.images().header().itemShape();
    test.ifPresent(testSet -> checkSameShape(shape, testSet.images().header().itemShape()));
    if (test.isEmpty() && training.images().items() < ItemStaging.MIN_ITEMS_WITHOUT_TEST) {
      throw new InvalidIdxFileException(
          TRAIN_IMAGES,
          4,
          "has too few items to hold out a test set: add a test set or provide at least "
              + ItemStaging.MIN_ITEMS_WITHOUT_TEST
              + " items",
          CodedReason.of(ReasonCode.TOO_FEW_ITEMS, ItemStaging.MIN_ITEMS_WITHOUT_TEST));
    }
    // Only images of EMNIST's size are transposed, whatever the files are called.
    IdxClasses classes =
        IdxClasses.of(
            training.labels(),
            test.map(ImagesAndLabels::labels),
            EmnistSet.ofFile(files.name()).filter(set -> shape.equals(EMNIST_SHAPE)));
    return new IdxDataset(
        opener.open(),
        new IdxItemSource(training, shape, classes),
        test.map(testSet -> new IdxItemSource(testSet, shape, classes)),
        classes.warnings(),
        classes.counts());
  }

  private static void checkSameShape(ItemShape training, ItemShape test) {
    if (!training.equals(test)) {
      throw new InvalidIdxFileException(
          TEST_IMAGES,
          8,
          "has items of %s, but the training set's are %s".formatted(test, training));
    }
  }

  private record Opener(List<Closeable> open, Path stagingDir, long maxBytes) {
    ImagesAndLabels read(
        IdxFileRole imageRole, Path imageFile, IdxFileRole labelRole, Path labelFile)
        throws IOException {
      IdxFile images = IdxFile.open(imageRole, imageFile, stagingDir, maxBytes);
      open.add(images);
      IdxLabels labels = IdxLabels.open(labelRole, labelFile, stagingDir, maxBytes);
      open.add(labels);
      if (images.items() != labels.file().items()) {
        throw new InvalidIdxFileException(
            labelRole,
            4,
            "has " + labels.file().items() + " labels for " + images.items() + " images",
            CodedReason.of(ReasonCode.IDX_COUNTS, labels.file().items(), images.items()));
      }
      return new ImagesAndLabels(images, labels);
    }
  }

  private record ImagesAndLabels(IdxFile images, IdxLabels labels) {}

  private record IdxItemSource(ImagesAndLabels files, ItemShape itemShape, IdxClasses labelling)
      implements IndexedItems {
    @Override
    public long items() {
      return files.images().items();
    }

    @Override
    public int classes() {
      return labelling.counts().names().size();
    }

    @Override
    public void read(long index, ByteBuffer into) throws IOException {
      if (labelling.emnist().isEmpty()) {
        files.images().read(index, into);
        return;
      }
      ByteBuffer sideways = ByteBuffer.allocate(itemShape().size());
      files.images().read(index, sideways);
      int rows = itemShape().length(0);
      int columns = itemShape().length(1);
      for (int i = 0; i < rows * columns; i++) {
        into.put(sideways.get(i % columns * rows + i / columns));
      }
    }

    @Override
    public int label(long index) throws IOException {
      return files.labels().label(index) - labelling.first();
    }
  }
}
