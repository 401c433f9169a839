package io.trainyard.data.extension.detection;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.label.BoxRefusal;
import io.trainyard.contract.internal.label.NamedBoxes;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.extension.detection.annotation.AnnotatedArchive;
import io.trainyard.data.extension.detection.annotation.StagedBoxes;
import io.trainyard.data.folder.BoxFiles;
import io.trainyard.data.folder.FileStaging;
import io.trainyard.data.kind.BoxArchives;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.picture.PictureSize;
import io.trainyard.data.staging.DatasetFaults;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.io.function.IOTriConsumer;

/** Reads a zip archive of pictures with boxes, for object detection. Blocking. */
public final class BoxFolderReader implements BoxArchives {
  /** With any other reason, the pictures have labels that the user must repair. */
  private static final Set<String> UNLABELLED =
      Set.of(
          ReasonCode.LABELS_ARE_BOXES.name(),
          ReasonCode.PICTURES_WITHOUT_CLASSES.name(),
          ReasonCode.ONE_CLASS.name());

  @Override
  public boolean recognises(Upload upload) {
    return upload.options().predict() == LabelKind.BOXES;
  }

  @Override
  public ParsedDataset read(Upload upload) throws IOException {
    if (upload.sentAs() != Upload.SentAs.ARCHIVE) {
      throw BoxRefusal.NONE.of(upload.file().name());
    }
    try (UntrustedZipFile zip = UntrustedZipFile.open(upload.file())) {
      return read(upload, zip, withBoxes(zip, upload.folder()));
    }
  }

  /** Passes on the path, pixels and boxes of more pictures for a dataset. Returns notes. */
  public static List<String> readAdded(
      DatasetFile file,
      DatasetManifest dataset,
      Path scratch,
      IOTriConsumer<String, byte[], NamedBoxes> to)
      throws IOException {
    if (!UntrustedZipFile.startsLikeOne(file)) {
      throw BoxRefusal.NONE.of(file.name());
    }
    var preparation = (PicturePreparation) Objects.requireNonNull(dataset.preparation());
    PictureSize size = new PictureSize(dataset.itemShape().get(0), dataset.itemShape().get(1));
    StagedBoxes boxes = new StagedBoxes(/* merge= */ false);
    DatasetFaults faults = new DatasetFaults();
    List<String> notes = new ArrayList<>();
    try (UntrustedZipFile zip = UntrustedZipFile.open(file)) {
      var all = BoxStaging.list(zip, withBoxes(zip, scratch).pictures(faults, notes), false);
      var _ = BoxStaging.measure(all, notes);
      new BoxStaging.Reading(preparation, size, boxes, faults)
          .readAll(all, (own, item, label) -> to.accept(own.path().whole(), item.pixels(), label));
    }
    notes.addAll(boxes.notes());
    if (faults.count() > 0) {
      notes.add(ImportNote.ADDED_FAULTY.sentence(faults.count(), faults.first().get(0).words()));
    }
    return notes;
  }

  private static AnnotatedArchive withBoxes(UntrustedZipFile zip, Path folder) throws IOException {
    AnnotatedArchive archive = new AnnotatedArchive(zip, folder);
    if (archive.hasBoxes()) {
      return archive;
    }
    Optional<TrainyardException> layout =
        BoxFiles.firstIn(zip).map(file -> BoxRefusal.LAYOUT.of(file.toString()));
    throw archive
        .obstacle(/* expected= */ true)
        .or(() -> layout)
        .orElseGet(() -> BoxRefusal.NONE.of(zip.file().name()));
  }

  @Override
  public boolean outweighNames(UntrustedZipFile zip, Path scratch) throws IOException {
    return new AnnotatedArchive(zip, scratch).outweighsNames();
  }

  @Override
  public ParsedDataset readInstead(Upload upload, TrainyardException refusal) throws IOException {
    CodedReason reason = refusal.problem().codedReason();
    if (reason == null
        || !UNLABELLED.contains(reason.code())
        || upload.options().predict() != null
        || upload.options().label() != null) {
      throw refusal;
    }
    boolean seen = reason.code().equals(ReasonCode.LABELS_ARE_BOXES.name());
    try (UntrustedZipFile zip = UntrustedZipFile.open(upload.file())) {
      AnnotatedArchive archive = new AnnotatedArchive(zip, upload.folder());
      if (reason.code().equals(ReasonCode.ONE_CLASS.name())
          ? archive.annotatesMostPictures()
          : archive.hasBoxes()) {
        return read(upload, zip, archive);
      }
      throw archive
          .obstacle(seen)
          .orElseGet(() -> seen ? BoxRefusal.LAYOUT.of(reason.values().get(0)) : refusal);
    }
  }

  private static ParsedDataset read(Upload upload, UntrustedZipFile zip, AnnotatedArchive archive)
      throws IOException {
    checkOptions(upload.options());
    return FileStaging.read(
        upload,
        files -> {
          BoxStaging staging = new BoxStaging(files, upload.options(), archive.label());
          staging.add(zip, archive, /* test= */ false);
          if (upload.test().isPresent()) {
            try (UntrustedZipFile test = UntrustedZipFile.open(upload.test().get())) {
              staging.add(test, withBoxes(test, upload.folder()), /* test= */ true);
            }
          }
          return staging.toDataset();
        });
  }

  /** Ignoring one of them would give another dataset than the user expects. */
  private static void checkOptions(UploadOptions options) {
    Map<String, String> given = options.fields();
    given.remove("group", UploadOptions.NO_GROUP);
    given.remove("grey", "false");
    for (String option : List.of("grey", "label", "group", "horizon")) {
      if (given.containsKey(option)) {
        throw BoxRefusal.OPTION.ofField(option);
      }
    }
  }
}
