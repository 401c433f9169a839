package io.trainyard.data.picture;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.converter.HeifConverter;
import io.trainyard.data.folder.FileKind;
import io.trainyard.data.folder.FileStaging;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.picture.PictureStaging.Fitted;
import io.trainyard.data.picture.file.HeifPictures;
import io.trainyard.data.picture.file.PictureDecoder;
import io.trainyard.data.picture.file.PictureMemory;
import io.trainyard.data.picture.file.UnreadablePictureException;
import io.trainyard.data.picture.folder.PictureArchive;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.HoldOut;
import io.trainyard.data.staging.ItemStaging;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a zip archive of pictures. Files that are not valid pictures are left out and reported.
 * Decodes on all free threads, with bounded memory, whatever the archive's size. Blocking; not
 * thread-safe.
 */
public final class PictureDatasetReader {
  private final FileStaging files;
  private final PictureStaging pictures;

  private PictureDatasetReader(ItemStaging staging, PictureOptions options, Path folder) {
    this.files = new FileStaging(staging, folder, options.label(), options.mergeClasses());
    this.pictures = new PictureStaging(staging, files, options);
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
      reader.read(archive, null);
      if (test.isPresent()) {
        reader.read(test.get(), staging.classes().sortedNames());
      }
      if (staging.items() == 0) {
        throw reader.files.noneReadable("pictures");
      }
      return reader.pictures.toDataset();
    } catch (IOException | RuntimeException e) {
      staging.close();
      throw e;
    }
  }

  /** Takes the classes of the training pictures if these are the test pictures. */
  private void read(DatasetFile file, @Nullable List<String> classes) throws IOException {
    long bytes = Files.size(file.path());
    try (PictureArchive archive =
        new PictureArchive(files.open(file, FileKind.PICTURES, classes), bytes)) {
      if (classes == null) {
        pictures.prepareFor(archive).ifPresent(files.notes()::add);
      }
      PictureBatches<Optional<Fitted>> batches =
          new PictureBatches<>(pictures::batchSize, this::fit, this::add, this::leaveOut);
      files.notes().addAll(archive.forEach(batches));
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

  private void add(PictureArchive.Picture picture, Optional<Fitted> item) throws IOException {
    if (item.isPresent()) {
      pictures.add(picture.place(), item.get(), ItemOrigin.ofFile(picture.path().whole()));
    }
  }

  private void leaveOut(PictureArchive.Picture picture, UnreadablePictureException why) {
    files
        .faults()
        .add(DatasetFault.ofFile(picture.path().toString(), String.valueOf(why.getMessage())));
  }
}
