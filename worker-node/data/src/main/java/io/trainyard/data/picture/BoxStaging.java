package io.trainyard.data.picture;

import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.internal.converter.HeifConverter;
import io.trainyard.data.annotation.AnnotatedArchive;
import io.trainyard.data.annotation.Annotation;
import io.trainyard.data.annotation.BoxReading;
import io.trainyard.data.annotation.StagedBoxes;
import io.trainyard.data.annotation.UprightSize;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.folder.FileStaging;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.Split;
import io.trainyard.data.picture.PictureStaging.Fitted;
import io.trainyard.data.picture.file.ExifOrientation;
import io.trainyard.data.picture.file.HeifPictures;
import io.trainyard.data.picture.file.PendingPicture;
import io.trainyard.data.picture.file.PendingPictures;
import io.trainyard.data.picture.file.PictureDecoder;
import io.trainyard.data.picture.file.PictureMemory;
import io.trainyard.data.picture.file.UnreadablePictureException;
import io.trainyard.data.picture.folder.PictureArchive;
import io.trainyard.data.picture.folder.UnpackedSizeLimit;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.commons.io.function.IOConsumer;

/** Stages the pictures of archives with their boxes. Blocking; not thread-safe. */
final class BoxStaging {
  private static final int SAMPLES = 200;

  private final FileStaging files;
  private final PictureStaging pictures;
  private final StagedBoxes boxes;
  private final UploadOptions options;

  private record Annotated(PictureArchive.Picture file, Annotation annotation) {}

  private record Decoded(Fitted item, UprightSize size) {}

  private record Sample(List<Annotated> all) implements PendingPictures {
    @Override
    public int pictures() {
      return all.size();
    }

    @Override
    public void forSome(int count, IOConsumer<PendingPicture> visitor) throws IOException {
      for (Annotated picture : some(count)) {
        visitor.accept(picture.file);
      }
    }

    List<Annotated> some(int count) {
      int step = Math.max(1, all.size() / count);
      return IntStream.iterate(0, at -> at < all.size(), at -> at + step)
          .mapToObj(all::get)
          .toList();
    }
  }

  BoxStaging(FileStaging files, UploadOptions options, BoxLabel label) {
    this.files = files;
    this.options = options;
    this.pictures = new PictureStaging(files, options);
    this.boxes = new StagedBoxes(options.mergesClasses());
    files.labelAsBoxes(label);
  }

  /** Takes the training archive first. The paths of test pictures begin with their archive. */
  void add(UntrustedZipFile zip, AnnotatedArchive archive, boolean test) throws IOException {
    UnpackedSizeLimit limit = new UnpackedSizeLimit(zip.file(), Files.size(zip.file().path()));
    zip.note().ifPresent(files.notes()::add);
    boxes.declare(archive.declaredClasses());
    List<Annotated> all = new ArrayList<>();
    for (AnnotatedArchive.Picture own : archive.pictures(files.faults(), files.notes())) {
      ArchivePath path =
          test ? ArchivePath.parse(zip.file().name() + "/" + own.path().whole()) : own.path();
      SplitAndClass place =
          new SplitAndClass(test ? Split.TEST : own.split(), Optional.of("boxes"));
      all.add(
          new Annotated(
              new PictureArchive.Picture(path, place, zip, own.entry(), limit, new AtomicBoolean()),
              own.annotation()));
    }
    List<BoxReading.Measured> sample = measure(new Sample(all));
    BoxReading.correct(all.stream().map(Annotated::annotation).toList(), sample, files.notes());
    if (!test) {
      pictures.useSize(size(sample));
      pictures.prepareFor(new Sample(all)).ifPresent(files.notes()::add);
    }
    new PictureBatches<Annotated, Decoded>(
            pictures::batchSize,
            this::decode,
            this::add,
            (picture, why) -> pictures.leaveOut(picture.file, why))
        .readAll(all);
  }

  private static List<BoxReading.Measured> measure(Sample all) throws IOException {
    List<BoxReading.Measured> measured = new ArrayList<>();
    new PictureBatches<Annotated, UprightSize>(
            () -> PictureBatches.MAX_PICTURES,
            picture ->
                PictureMemory.withFile(
                    picture.file.bytes(), picture.file::unpack, BoxStaging::sizeOf),
            (picture, size) -> measured.add(new BoxReading.Measured(picture.annotation, size)),
            // It is reported when all pictures are read.
            (picture, why) -> {})
        .readAll(all.some(SAMPLES));
    return measured;
  }

  private static UprightSize sizeOf(byte[] file) throws UnreadablePictureException {
    PictureDecoder.Header header = PictureDecoder.readHeader(file);
    return new UprightSize(header.columns(), header.rows(), ExifOrientation.of(file));
  }

  private PictureSize size(List<BoxReading.Measured> sample) {
    if (options.rows() != null && options.columns() != null) {
      return DetectionSize.nearest(new PictureSize(options.rows(), options.columns()));
    }
    double[] objects =
        sample.stream().flatMapToDouble(one -> one.annotation().objectSizes(one.size())).toArray();
    PictureSize chosen =
        DetectionSize.choose(
            sample.stream()
                .map(one -> new PictureSize(one.size().height(), one.size().width()))
                .toList(),
            objects);
    DetectionSize.aboutTiles(chosen, objects).ifPresent(files.notes()::add);
    return chosen;
  }

  private Decoded decode(Annotated picture) throws IOException, UnreadablePictureException {
    return PictureMemory.withConvertedFile(
        picture.file.bytes(),
        picture.file::unpack,
        file -> HeifPictures.convert(file, HeifConverter.INSTALLED),
        file ->
            PictureDecoder.decode(
                file,
                pictures.preparation(),
                picture.file.limit(),
                upright ->
                    new Decoded(
                        pictures.fit(upright),
                        new UprightSize(
                            upright.width(), upright.height(), ExifOrientation.of(file)))));
  }

  private void add(Annotated picture, Decoded decoded) throws IOException {
    PictureSize item = decoded.item.size();
    BoundingBox place =
        PaddedPicture.placeOf(
            decoded.size.width(), decoded.size.height(), ItemShape.of(item.rows(), item.columns()));
    try {
      boxes.add(
          picture.file.place().split(),
          picture.file.path().whole(),
          picture.annotation,
          decoded.size,
          place);
      pictures.add(picture.file, Optional.of(decoded.item));
    } catch (UnreadablePictureException why) {
      pictures.leaveOut(picture.file, why);
    }
  }

  ParsedDataset toDataset() throws IOException {
    return boxes.applyTo(pictures.toDataset());
  }
}
