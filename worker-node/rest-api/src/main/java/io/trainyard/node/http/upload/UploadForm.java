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
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A multipart form, each of whose files may occur once. The event loop adds the files; after the
 * last one, any thread may read the form.
 */
final class UploadForm implements BodyFileWriter.PartFiles {
  private static final String NAME = "name";
  private static final Set<Part> IDX =
      EnumSet.of(Part.TRAIN_IMAGES, Part.TRAIN_LABELS, Part.TEST_IMAGES, Part.TEST_LABELS);
  private static final Set<Part> TABLES = EnumSet.of(Part.TABLE, Part.TEST_TABLE);
  private static final Set<Part> PICTURES = EnumSet.of(Part.PICTURES, Part.TEST_PICTURES);

  private final Map<Part, UploadedFile> files = new EnumMap<>(Part.class);
  private final HttpServerRequest request;
  private final Path folder;

  UploadForm(HttpServerRequest request, Path folder) {
    this.request = request;
    this.folder = folder;
  }

  @Override
  public Path fileOf(HttpServerFileUpload part) {
    Part kind = Part.of(part.name()).orElse(null);
    if (kind == null || files.containsKey(kind)) {
      String name = Words.printable(part.name());
      throw TrainyardException.ofField(
          INVALID_REQUEST, name, "The part \"" + name + "\" is unknown or occurs twice.");
    }
    Path file = folder.resolve(kind.formName);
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
    rejectOtherParts(Set.of(Part.EXPORT));
    UploadedFile export = files.get(Part.EXPORT);
    if (export == null) {
      throw TrainyardException.ofField(
          INVALID_REQUEST,
          Part.EXPORT.formName,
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
    if (files.containsKey(Part.TABLE)) {
      rejectOtherParts(TABLES);
      return new Content.Csv(requirePart(Part.TABLE), files.get(Part.TEST_TABLE));
    }
    if (files.containsKey(Part.PICTURES)) {
      rejectOtherParts(PICTURES);
      return new Content.Pictures(requirePart(Part.PICTURES), files.get(Part.TEST_PICTURES));
    }
    rejectOtherParts(IDX);
    boolean withTest = files.containsKey(Part.TEST_IMAGES) || files.containsKey(Part.TEST_LABELS);
    return new Content.Idx(
        requirePart(Part.TRAIN_IMAGES).path(),
        requirePart(Part.TRAIN_LABELS).path(),
        withTest ? requirePart(Part.TEST_IMAGES).path() : null,
        withTest ? requirePart(Part.TEST_LABELS).path() : null,
        requirePart(Part.TRAIN_IMAGES).name());
  }

  private void rejectOtherParts(Set<Part> wanted) {
    for (Part given : files.keySet()) {
      if (!wanted.contains(given)) {
        throw TrainyardException.ofField(
            INVALID_REQUEST,
            given.formName,
            "The part \"" + given.formName + "\" belongs to another format than the other parts.");
      }
    }
  }

  private UploadedFile requirePart(Part kind) {
    @Nullable UploadedFile file = files.get(kind);
    if (file == null) {
      throw missingPart(kind.formName);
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

  /** The files that a multipart request can contain, with the names of their parts. */
  private enum Part {
    TRAIN_IMAGES("trainImages"),
    TRAIN_LABELS("trainLabels"),
    TEST_IMAGES("testImages"),
    TEST_LABELS("testLabels"),
    TABLE("table"),
    TEST_TABLE("testTable"),
    PICTURES("pictures"),
    TEST_PICTURES("testPictures"),
    EXPORT("export");

    private final String formName;

    Part(String formName) {
      this.formName = formName;
    }

    static Optional<Part> of(String part) {
      return Arrays.stream(values()).filter(file -> file.formName.equals(part)).findFirst();
    }
  }
}
