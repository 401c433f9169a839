package io.trainyard.data.extension.detection;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.internal.label.NamedBoxes;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.extension.detection.annotation.AnnotatedArchive;
import io.trainyard.data.extension.detection.annotation.Annotation;
import io.trainyard.data.extension.detection.annotation.BoxReading;
import io.trainyard.data.extension.detection.annotation.StagedBoxes;
import io.trainyard.data.extension.detection.annotation.UprightSize;
import io.trainyard.data.folder.FileStaging;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.Split;
import io.trainyard.data.picture.PaddedPicture;
import io.trainyard.data.picture.PictureBatches;
import io.trainyard.data.picture.PictureSize;
import io.trainyard.data.picture.PictureStaging;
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
import io.trainyard.data.staging.DatasetFaults;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.system.converter.HeifConverter;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.commons.io.function.IOConsumer;
import org.apache.commons.io.function.IOTriConsumer;
import org.jspecify.annotations.Nullable;

/** Stages the pictures of archives with their boxes. Blocking; not thread-safe. */
final class BoxStaging {
  private static final int SAMPLES = 200;

  private final FileStaging files;
  private final PictureStaging pictures;
  private final StagedBoxes boxes;
  private final UploadOptions options;
  private @Nullable PictureSize size;

  record Annotated(PictureArchive.Picture file, Annotation annotation) {}

  private record Decoded(Fitted item, UprightSize size) {}

  interface Receiver extends IOTriConsumer<PictureArchive.Picture, Fitted, NamedBoxes> {}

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
    zip.note().ifPresent(files.notes()::add);
    boxes.declare(archive.declaredClasses());
    List<Annotated> all = list(zip, archive.pictures(files.faults(), files.notes()), test);
    List<BoxReading.Measured> sample = measure(all, files.notes());
    if (size == null) {
      size = size(sample);
      pictures.useSize(size);
      pictures.prepareFor(new Sample(all)).ifPresent(files.notes()::add);
    }
    new Reading(pictures.preparation(), size, boxes, files.faults()).readAll(all, this::add);
  }

  private void add(PictureArchive.Picture file, Fitted item, NamedBoxes label) throws IOException {
    boxes.add(file.place().split(), label);
    pictures.add(file, Optional.of(item));
  }

  static List<Annotated> list(
      UntrustedZipFile zip, List<AnnotatedArchive.Picture> pictures, boolean test)
      throws IOException {
    UnpackedSizeLimit limit = new UnpackedSizeLimit(zip.file(), Files.size(zip.file().path()));
    List<Annotated> all = new ArrayList<>();
    for (AnnotatedArchive.Picture own : pictures) {
      ArchivePath path =
          test ? ArchivePath.parse(zip.file().name() + "/" + own.path().whole()) : own.path();
      SplitAndClass place = SplitAndClass.of(test ? Split.TEST : own.split(), Optional.of("boxes"));
      all.add(
          new Annotated(
              new PictureArchive.Picture(path, place, zip, own.entry(), limit, new AtomicBoolean()),
              own.annotation()));
    }
    return all;
  }

  /** Measures some pictures, and corrects the layout of all boxes if they do not fit these. */
  static List<BoxReading.Measured> measure(List<Annotated> all, List<String> notes)
      throws IOException {
    List<BoxReading.Measured> measured = new ArrayList<>();
    new PictureBatches<Annotated, UprightSize>(
            () -> PictureBatches.MAX_PICTURES,
            picture ->
                PictureMemory.withFile(
                    picture.file.bytes(), picture.file::unpack, BoxStaging::sizeOf),
            (picture, size) -> measured.add(new BoxReading.Measured(picture.annotation, size)),
            // It is reported when all pictures are read.
            (picture, why) -> {})
        .readAll(new Sample(all).some(SAMPLES));
    BoxReading.correct(all.stream().map(Annotated::annotation).toList(), measured, notes);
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

  /** Brings pictures and their boxes to the size of the items. */
  record Reading(
      PicturePreparation preparation, PictureSize size, StagedBoxes boxes, DatasetFaults faults) {
    void readAll(List<Annotated> all, Receiver receiver) throws IOException {
      new PictureBatches<Annotated, Decoded>(
              () -> PictureStaging.batchSize(size),
              this::decode,
              (picture, decoded) -> add(picture, decoded, receiver),
              this::leaveOut)
          .readAll(all);
    }

    private Decoded decode(Annotated picture) throws IOException, UnreadablePictureException {
      return PictureMemory.withConvertedFile(
          picture.file.bytes(),
          picture.file::unpack,
          file -> HeifPictures.convert(file, HeifConverter.INSTALLED),
          file ->
              PictureDecoder.decode(
                  file,
                  preparation,
                  picture.file.limit(),
                  upright ->
                      new Decoded(
                          PictureStaging.fit(upright, size, /* grey= */ false),
                          new UprightSize(
                              upright.width(), upright.height(), ExifOrientation.of(file)))));
    }

    private void add(Annotated picture, Decoded decoded, Receiver receiver) throws IOException {
      ItemShape item = ItemShape.of(size.rows(), size.columns());
      BoundingBox place = PaddedPicture.placeOf(decoded.size.width(), decoded.size.height(), item);
      String path = picture.file.path().whole();
      try {
        NamedBoxes label = boxes.read(path, picture.annotation, decoded.size, place);
        receiver.accept(picture.file, decoded.item, label);
      } catch (UnreadablePictureException why) {
        leaveOut(picture, why);
      }
    }

    private void leaveOut(Annotated picture, UnreadablePictureException why) {
      String path = picture.file.path().toString();
      faults.add(DatasetFault.ofFile(path, String.valueOf(why.getMessage())));
    }
  }

  ParsedDataset toDataset() throws IOException {
    return boxes.applyTo(pictures.toDataset());
  }
}
