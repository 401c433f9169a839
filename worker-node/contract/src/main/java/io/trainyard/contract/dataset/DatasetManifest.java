package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes the content of a dataset. The dataset's id is the SHA-256 of this record's canonical
 * JSON, so storing the same data twice gives one dataset. Name and time are not part of it because
 * they can differ between two uploads of the same data.
 *
 * @param kind the kind of data, such as {@value #IMAGE_CLASSIFICATION}
 * @param itemShape up to three dimensions: rows, columns and channels
 * @param classes number of classes, at most 1000
 * @param labels one name for each class
 * @param synthetic whether Trainyard generated the data
 * @param numbers how the numbers of an item are stored; null, as in older manifests, means bytes
 * @param features the columns of a table, one for each number of an item; null for pictures
 * @param validation split that is evaluated after each epoch
 * @param test split that is evaluated once, after training
 * @param preparation how an item is made from a picture or a row; null for MNIST and in older
 *     manifests
 * @param groups null if each item stands alone
 * @param origins null for IDX files and in older manifests
 * @param labelFloats how many 64-bit floats a label has in a chunk; null if it has two bytes, as
 *     classes and the numbers of older datasets do
 * @param testDrawn true if the user neither gave nor sized the test items, and they were drawn at
 *     random, so that folds may train on them; else null
 * @param version null for the first version of a dataset
 * @param submittedBy the name of a person; null for the host. Equal data of two people are two
 *     datasets, which share their chunks, so that neither can change or delete that of the other
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DatasetManifest(
    String kind,
    List<Integer> itemShape,
    int classes,
    List<String> labels,
    boolean synthetic,
    @Nullable NumberFormat numbers,
    @Nullable List<Feature> features,
    DatasetSplit training,
    DatasetSplit validation,
    DatasetSplit test,
    @Nullable Preparation preparation,
    @Nullable StoredGroups groups,
    @Nullable StoredOrigins origins,
    @Nullable Integer labelFloats,
    @Nullable Boolean testDrawn,
    @Nullable StoredVersion version,
    @Nullable String submittedBy) {
  public static final String IMAGE_CLASSIFICATION = "image-classification";
  public static final String TABULAR_CLASSIFICATION = "tabular-classification";

  /** Recordings: items of channels x steps floats, without features. */
  public static final String SERIES_CLASSIFICATION = "series-classification";

  public DatasetManifest {
    itemShape = List.copyOf(itemShape);
    labels = List.copyOf(labels);
    features = features == null ? null : List.copyOf(features);
  }

  /** Creates the manifest of a picture dataset, which stores each number as one byte. */
  public static DatasetManifest ofPictures(
      List<Integer> itemShape,
      List<String> labels,
      boolean synthetic,
      DatasetSplit training,
      DatasetSplit validation,
      DatasetSplit test) {
    return new DatasetManifest(
        IMAGE_CLASSIFICATION,
        itemShape,
        labels.size(),
        labels,
        synthetic,
        null,
        null,
        training,
        validation,
        test,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  public DatasetManifest by(@Nullable String person) {
    return new DatasetManifest(
        kind,
        itemShape,
        classes,
        labels,
        synthetic,
        numbers,
        features,
        training,
        validation,
        test,
        preparation,
        groups,
        origins,
        labelFloats,
        testDrawn,
        version,
        person);
  }

  public DatasetManifest with(StoredOrigins other, @Nullable StoredVersion history) {
    return new DatasetManifest(
        kind,
        itemShape,
        classes,
        labels,
        synthetic,
        numbers,
        features,
        training,
        validation,
        test,
        preparation,
        groups,
        other,
        labelFloats,
        testDrawn,
        history,
        submittedBy);
  }

  /** Returns the id of the dataset that this one equals but for ids and names; else null. */
  public @Nullable String original() {
    return origins == null ? null : origins.copyOf();
  }

  /** The stored format of the numbers; bytes if {@code numbers} is null. */
  public NumberFormat numberFormat() {
    return numbers == null ? NumberFormat.BYTE : numbers;
  }

  /** How many numbers one item has. */
  public int itemSize() {
    return itemShape.stream().reduce(1, Math::multiplyExact);
  }

  public long items() {
    return training.items() + validation.items() + test.items();
  }

  /** Returns the most folds that the training and validation items can be split into. */
  public long maxFolds() {
    return groups == null ? training.items() + validation.items() : groups.pooled();
  }

  /** The ids of all blobs that it names: the chunks, then those of groups, origins and version. */
  public List<String> blobs() {
    List<String> ids = new ArrayList<>();
    List.of(training, validation, test).forEach(split -> ids.addAll(split.chunks()));
    if (groups != null) {
      ids.addAll(groups.blobs());
    }
    if (origins != null) {
      origins.pages().forEach(page -> ids.add(page.blob()));
      ids.addAll(origins.order());
    }
    if (version != null) {
      ids.addAll(version.blobs());
    }
    return ids;
  }

  public int chunks() {
    return training.chunks().size() + validation.chunks().size() + test.chunks().size();
  }
}
