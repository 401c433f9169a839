package io.trainyard.data.idx;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.staging.ClassCounts;
import io.trainyard.data.staging.DatasetCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A validated dataset of IDX files: each file by itself, images against labels, and test set
 * against training set. Thread-safe; closing it deletes the unpacked files.
 */
public final class IdxDataset implements AutoCloseable {
  private static final ItemShape EMNIST_SHAPE = ItemShape.of(28, 28);

  private final List<AutoCloseable> open;
  private final IndexedItems training;
  private final Optional<IndexedItems> test;
  private final List<String> warnings;
  private final ClassCounts balance;

  private IdxDataset(
      List<AutoCloseable> open,
      IndexedItems training,
      Optional<IndexedItems> test,
      List<String> warnings,
      ClassCounts balance) {
    this.open = open;
    this.training = training;
    this.test = test;
    this.warnings = warnings;
    this.balance = balance;
  }

  /**
   * Opens and validates all files.
   *
   * @param stagingDir where gzip files are unpacked until the dataset is closed
   * @throws InvalidIdxFileException naming the file and the byte at fault
   */
  public static IdxDataset open(IdxFilePaths files, Path stagingDir, IdxFileSizeLimit limits)
      throws IOException {
    List<AutoCloseable> open = new ArrayList<>();
    try {
      ImagesAndLabels training =
          ImagesAndLabels.open(
              open,
              IdxFileRole.TRAIN_IMAGES,
              files.trainImages(),
              IdxFileRole.TRAIN_LABELS,
              files.trainLabels(),
              stagingDir,
              limits);
      Optional<ImagesAndLabels> test = Optional.empty();
      if (files.testImages() != null && files.testLabels() != null) {
        test =
            Optional.of(
                ImagesAndLabels.open(
                    open,
                    IdxFileRole.TEST_IMAGES,
                    files.testImages(),
                    IdxFileRole.TEST_LABELS,
                    files.testLabels(),
                    stagingDir,
                    limits));
      }
      return checkAll(open, training, test, EmnistSet.ofFile(files.name()));
    } catch (IOException | RuntimeException e) {
      closeAll(open, e);
      throw e;
    }
  }

  public IndexedItems training() {
    return training;
  }

  public Optional<IndexedItems> test() {
    return test;
  }

  /** Problems that do not prevent training, one sentence each. */
  public List<String> warnings() {
    return warnings;
  }

  /** The number of items of each class. */
  public ClassCounts balance() {
    return balance;
  }

  private static ClassCounts balance(
      ImagesAndLabels training, Optional<ImagesAndLabels> test, IdxClasses classes) {
    return new ClassCounts(
        classes.names(),
        classes.labels().mapToLong(training.labels()::count).toArray(),
        classes
            .labels()
            .mapToLong(label -> test.map(testSet -> testSet.labels().count(label)).orElse(0L))
            .toArray());
  }

  @Override
  public void close() throws IOException {
    IOException failure = new IOException("unpacked files could not be removed");
    closeAll(open, failure);
    if (failure.getSuppressed().length > 0) {
      throw failure;
    }
  }

  private static IdxDataset checkAll(
      List<AutoCloseable> open,
      ImagesAndLabels training,
      Optional<ImagesAndLabels> test,
      Optional<EmnistSet> emnist) {
    test.ifPresent(testSet -> checkSameShape(training.images(), testSet.images()));
    if (test.isEmpty() && training.images().items() < DatasetCheck.MIN_ITEMS_WITHOUT_TEST) {
      throw new InvalidIdxFileException(
          IdxFileRole.TRAIN_IMAGES,
          4,
          "has too few items to hold out a test set: add a test set or provide at least "
              + DatasetCheck.MIN_ITEMS_WITHOUT_TEST
              + " items",
          CodedReason.of(ReasonCode.TOO_FEW_ITEMS, DatasetCheck.MIN_ITEMS_WITHOUT_TEST));
    }
    Optional<IdxLabels> testLabels = test.map(ImagesAndLabels::labels);
    IdxLabelFindings report = IdxLabelFindings.of(training.labels(), testLabels);
    // EMNIST's images are square; others with such a name are not turned.
    IdxClasses classes =
        IdxClasses.of(
            training.labels(),
            testLabels,
            report.classes(),
            emnist.filter(set -> training.images().itemShape().equals(EMNIST_SHAPE)));
    return new IdxDataset(
        open,
        training.source(classes),
        test.map(testSet -> testSet.source(classes)),
        report.warnings(),
        balance(training, test, classes));
  }

  private static void checkSameShape(IdxImages training, IdxImages test) {
    if (!training.itemShape().equals(test.itemShape())) {
      throw new InvalidIdxFileException(
          test.role(),
          8,
          "has items of "
              + test.itemShape()
              + ", but the training set's are "
              + training.itemShape());
    }
  }

  private static void closeAll(List<AutoCloseable> open, Exception failure) {
    List<AutoCloseable> reversed = new ArrayList<>(open);
    Collections.reverse(reversed);
    for (AutoCloseable file : reversed) {
      try {
        file.close();
      } catch (Exception e) {
        failure.addSuppressed(e);
      }
    }
  }

  private record ImagesAndLabels(IdxImages images, IdxLabels labels) {
    static ImagesAndLabels open(
        List<AutoCloseable> open,
        IdxFileRole imageRole,
        Path imageFile,
        IdxFileRole labelRole,
        Path labelFile,
        Path stagingDir,
        IdxFileSizeLimit limits)
        throws IOException {
      IdxImages images = IdxImages.open(imageRole, imageFile, stagingDir, limits);
      open.add(images);
      IdxLabels labels = IdxLabels.open(labelRole, labelFile, stagingDir, limits);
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

    IndexedItems source(IdxClasses classes) {
      return new IdxItemSource(images, labels, classes);
    }
  }
}
