package io.trainyard.data.picture;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.converter.HeifConverter;
import io.trainyard.data.folder.LabelChoice;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.picture.PictureStaging.Fitted;
import io.trainyard.data.picture.file.HeifPictures;
import io.trainyard.data.picture.file.PictureDecoder;
import io.trainyard.data.picture.file.PictureMemory;
import io.trainyard.data.picture.file.UnreadablePictureException;
import io.trainyard.data.picture.folder.PictureArchive;
import io.trainyard.data.staging.DatasetCheck;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFaults;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.HoldOut;
import io.trainyard.data.staging.ItemStaging;
import io.trainyard.data.staging.ItemStaging.DestinationSplit;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reads a zip archive of pictures. Files that are not valid pictures are left out and reported.
 * Decodes on all free threads, with bounded memory, whatever the archive's size. Blocking; not
 * thread-safe.
 */
public final class PictureDatasetReader {
  private static final int MAX_NAMED = 3;

  private final ItemStaging staging;
  private final PictureStaging pictures;
  private final Path folder;
  private LabelChoice label;
  private final DatasetFaults faults = new DatasetFaults();
  private final List<String> notes = new ArrayList<>();

  private PictureDatasetReader(ItemStaging staging, PictureOptions options, Path folder) {
    this.staging = staging;
    this.pictures = new PictureStaging(staging, options);
    this.folder = folder;
    this.label = options.label();
    staging.classes().mergeSimilar(options.mergeClasses());
  }

  /**
   * Reads an archive.
   *
   * @param test pictures of the test set; without it, those in a folder with a name such as test
   * @param folder where the items are staged until the returned dataset is closed
   * @param holdOut which pictures become test items if there is no test archive
   * @throws TrainyardException INVALID_DATASET if the archive is rejected as a whole
   */
  public static ParsedDataset read(
      DatasetFile archive,
      Optional<DatasetFile> test,
      PictureOptions options,
      Path folder,
      StagingLimits limits,
      HoldOut holdOut)
      throws IOException {
    ItemStaging staging = ItemStaging.open(folder, limits, holdOut);
    try {
      PictureDatasetReader reader = new PictureDatasetReader(staging, options, folder);
      reader.read(archive, false);
      if (test.isPresent()) {
        reader.read(test.get(), true);
      }
      return reader.toDataset();
    } catch (IOException | RuntimeException e) {
      staging.close();
      throw e;
    }
  }

  private void read(DatasetFile file, boolean allTest) throws IOException {
    List<String> knownClasses = staging.classes().sortedNames();
    try (PictureArchive archive = PictureArchive.open(file, folder, knownClasses, label)) {
      if (!allTest) {
        pictures.prepareFor(archive).ifPresent(notes::add);
        archive.numberName().ifPresent(pictures::labelWithNumbers);
        archive.tagLabel().ifPresent(pictures::labelWithTags);
        // The few labels of a test archive must not be judged on their own.
        label = label.with(pictures.labelKind());
      }
      String archiveName = allTest ? file.name() + "/" : "";
      PictureBatches<Optional<Fitted>> batches =
          new PictureBatches<>(
              pictures::batchSize,
              this::fit,
              (picture, item) -> add(picture, item, allTest, archiveName),
              this::leaveOut);
      notes.addAll(archive.forEach(batches));
      batches.finish();
    }
  }

  /** Empty for other files without an ending, which are texts such as LICENSE. */
  private Optional<Fitted> fit(PictureArchive.Picture picture)
      throws IOException, UnreadablePictureException {
    return PictureMemory.withConvertedFile(
        picture.bytes(),
        picture::unpack,
        file -> HeifPictures.convert(file, HeifConverter.INSTALLED),
        file ->
            picture.path().hasEnding() || !PictureDecoder.isUnknown(file)
                ? Optional.of(
                    PictureDecoder.decode(
                        file, pictures.preparation(), picture.pixelLimit(), pictures::fit))
                : Optional.empty());
  }

  private void add(
      PictureArchive.Picture picture, Optional<Fitted> item, boolean allTest, String archiveName)
      throws IOException {
    if (item.isPresent()) {
      pictures.add(
          allTest ? DestinationSplit.TEST : picture.place().split(),
          picture.place().className().orElseThrow(),
          item.get(),
          ItemOrigin.ofFile(archiveName + picture.path().whole()));
    }
  }

  private void leaveOut(PictureArchive.Picture picture, UnreadablePictureException why) {
    faults.add(DatasetFault.ofFile(picture.path().toString(), String.valueOf(why.getMessage())));
  }

  private ParsedDataset toDataset() throws IOException {
    if (staging.items() == 0) {
      TrainyardException refusal =
          DatasetErrors.invalidFile(
              "None of the pictures can be read: "
                  + faults.first().stream()
                      .limit(MAX_NAMED)
                      .map(DatasetFault::words)
                      .collect(Collectors.joining("; "))
                  + ".");
      throw DatasetErrors.withFaults(refusal, faults.count(), faults.count(), faults.first());
    }
    List<String> warnings =
        new ArrayList<>(
            DatasetCheck.check(staging, faults, pictures.labelKind() != LabelKind.CLASSES));
    warnings.addAll(notes);
    return pictures.toDataset(faults, warnings);
  }
}
