package io.trainyard.node.http.upload;

import static io.trainyard.contract.error.ErrorCode.INVALID_REQUEST;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.service.DatasetUpload;
import io.trainyard.node.service.DatasetUpload.Content;
import io.trainyard.node.service.UploadedFile;
import io.vertx.core.http.HttpServerFileUpload;
import io.vertx.core.http.HttpServerRequest;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A multipart form, each of whose files may occur once. The event loop adds the files; after the
 * last one, any thread may read the form.
 */
final class UploadForm implements BodyFileWriter.PartFiles {
  private static final String NAME = "name";
  private static final Set<UploadPartName> IDX =
      EnumSet.of(
          UploadPartName.TRAIN_IMAGES,
          UploadPartName.TRAIN_LABELS,
          UploadPartName.TEST_IMAGES,
          UploadPartName.TEST_LABELS);
  private static final Set<UploadPartName> TABLES =
      EnumSet.of(UploadPartName.TABLE, UploadPartName.TEST_TABLE);
  private static final Set<UploadPartName> PICTURES =
      EnumSet.of(UploadPartName.PICTURES, UploadPartName.TEST_PICTURES);

  private final Map<UploadPartName, UploadedFile> files = new EnumMap<>(UploadPartName.class);
  private final HttpServerRequest request;
  private final Path folder;

  UploadForm(HttpServerRequest request, Path folder) {
    this.request = request;
    this.folder = folder;
  }

  @Override
  public Path fileOf(HttpServerFileUpload part) {
    UploadPartName kind = UploadPartName.of(part.name()).orElse(null);
    if (kind == null || files.containsKey(kind)) {
      String name = Words.printable(part.name());
      throw TrainyardException.ofField(
          INVALID_REQUEST, name, "The part \"" + name + "\" is unknown or occurs twice.");
    }
    Path file = folder.resolve(kind.part());
    files.put(kind, uploadedFile(file, part.filename()));
    return file;
  }

  /** Reads the form of a dataset. Throws INVALID_REQUEST that names the wrong part. */
  DatasetUpload dataset(boolean ask, @Nullable String submitter) {
    Map<String, String> options = new HashMap<>();
    request.formAttributes().forEach(field -> put(options, field.getKey(), field.getValue()));
    String name = options.remove(NAME);
    if (name == null || name.isBlank()) {
      throw missingPart(NAME);
    }
    return new DatasetUpload(name.strip(), content(), UploadOptions.of(options), ask, submitter);
  }

  /** Reads the file of an import form. Throws INVALID_REQUEST that names the wrong part. */
  Path export() {
    for (String field : request.formAttributes().names()) {
      String shown = Words.printable(field);
      throw TrainyardException.ofField(
          INVALID_REQUEST, shown, "An import has no field \"" + shown + "\".");
    }
    rejectOtherParts(EnumSet.of(UploadPartName.EXPORT));
    UploadedFile export = files.get(UploadPartName.EXPORT);
    if (export == null) {
      throw TrainyardException.ofField(
          INVALID_REQUEST,
          UploadPartName.EXPORT.part(),
          "The part \"export\" with the exported file is missing.");
    }
    return export.path();
  }

  private static void put(Map<String, String> options, String name, String value) {
    if (!name.equals(NAME)) {
      UploadOptions.checkField(name);
    }
    if (options.put(name, value) != null) {
      throw TrainyardException.ofField(INVALID_REQUEST, name, "\"" + name + "\" occurs twice.");
    }
  }

  private Content content() {
    if (files.containsKey(UploadPartName.TABLE)) {
      rejectOtherParts(TABLES);
      return new Content.Csv(
          requirePart(UploadPartName.TABLE), files.get(UploadPartName.TEST_TABLE));
    }
    if (files.containsKey(UploadPartName.PICTURES)) {
      rejectOtherParts(PICTURES);
      return new Content.Pictures(
          requirePart(UploadPartName.PICTURES), files.get(UploadPartName.TEST_PICTURES));
    }
    rejectOtherParts(IDX);
    boolean withTest =
        files.containsKey(UploadPartName.TEST_IMAGES)
            || files.containsKey(UploadPartName.TEST_LABELS);
    return new Content.Idx(
        requirePart(UploadPartName.TRAIN_IMAGES).path(),
        requirePart(UploadPartName.TRAIN_LABELS).path(),
        withTest ? requirePart(UploadPartName.TEST_IMAGES).path() : null,
        withTest ? requirePart(UploadPartName.TEST_LABELS).path() : null,
        requirePart(UploadPartName.TRAIN_IMAGES).name());
  }

  private void rejectOtherParts(Set<UploadPartName> wanted) {
    for (UploadPartName given : files.keySet()) {
      if (!wanted.contains(given)) {
        throw TrainyardException.ofField(
            INVALID_REQUEST,
            given.part(),
            "The part \"" + given.part() + "\" belongs to another format than the other parts.");
      }
    }
  }

  private UploadedFile requirePart(UploadPartName kind) {
    @Nullable UploadedFile file = files.get(kind);
    if (file == null) {
      throw missingPart(kind.part());
    }
    return file;
  }

  /** Returns the saved file of a part. The client's file name appears only in messages. */
  private static UploadedFile uploadedFile(Path path, String name) {
    String last = name.substring(Math.max(name.lastIndexOf('/'), name.lastIndexOf('\\')) + 1);
    return new UploadedFile(path, last.isBlank() ? "the file" : Words.printable(last));
  }

  private static TrainyardException missingPart(String part) {
    return TrainyardException.ofField(
        INVALID_REQUEST,
        part,
        "The part \""
            + part
            + "\" is missing. A dataset needs a name and either table (CSV), pictures (zip), or"
            + " trainImages and trainLabels (IDX). An optional test set is testTable, testPictures,"
            + " or testImages and testLabels.");
  }
}
