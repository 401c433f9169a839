package io.trainyard.data.picture;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.DataKinds;
import io.trainyard.data.folder.FileKind;
import io.trainyard.data.folder.FileStaging;
import io.trainyard.data.kind.DataReader;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.picture.PictureStaging.Fitted;
import io.trainyard.data.picture.file.HeifPictures;
import io.trainyard.data.picture.file.PictureDecoder;
import io.trainyard.data.picture.file.PictureMemory;
import io.trainyard.data.picture.file.UnreadablePictureException;
import io.trainyard.data.picture.folder.PictureArchive;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.system.converter.HeifConverter;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a zip archive of pictures. Files that are not valid pictures are left out and reported.
 * Decodes on all free threads, with bounded memory, whatever the archive's size. Blocking.
 */
public final class PictureFolderReader implements DataReader {

  @Override
  public boolean recognises(Upload upload) {
    return upload.sentAs() == Upload.SentAs.ARCHIVE;
  }

  @Override
  public ParsedDataset read(Upload upload) throws IOException {
    try {
      return readWholePictures(upload);
    } catch (TrainyardException refusal) {
      return DataKinds.BOXES.readInstead(upload, refusal);
    }
  }

  private static ParsedDataset readWholePictures(Upload upload) throws IOException {
    return FileStaging.read(
        upload,
        files -> {
          PictureStaging pictures = new PictureStaging(files, upload.options());
          read(upload.file(), null, files, pictures);
          if (upload.test().isPresent()) {
            read(upload.test().get(), files.classes(), files, pictures);
          }
          return pictures.toDataset();
        });
  }

  /** Takes the classes of the training pictures if these are the test pictures. */
  private static void read(
      DatasetFile file, @Nullable List<String> classes, FileStaging files, PictureStaging pictures)
      throws IOException {
    long bytes = Files.size(file.path());
    try (PictureArchive archive =
        new PictureArchive(files.open(file, FileKind.PICTURES, classes), bytes)) {
      if (classes == null) {
        pictures.prepareFor(archive).ifPresent(files.notes()::add);
      }
      PictureBatches<PictureArchive.Picture, Optional<Fitted>> batches =
          new PictureBatches<>(
              pictures::batchSize,
              picture -> fit(picture, pictures),
              pictures::add,
              pictures::leaveOut);
      files.notes().addAll(archive.forEach(batches));
      batches.finish();
    }
  }

  /** Returns empty for other files without an ending, which are texts such as LICENSE. */
  private static Optional<Fitted> fit(PictureArchive.Picture picture, PictureStaging pictures)
      throws IOException, UnreadablePictureException {
    return PictureMemory.withConvertedFile(
        picture.bytes(),
        picture::unpack,
        file -> HeifPictures.convert(file, HeifConverter.INSTALLED),
        file ->
            picture.path().hasEnding() || !PictureDecoder.isUnknown(file)
                ? Optional.of(
                    PictureDecoder.decode(
                        file, pictures.preparation(), picture.limit(), pictures::fit))
                : Optional.empty());
  }
}
