package io.trainyard.node.http.upload;

import java.util.Arrays;
import java.util.Optional;

/** The files that a multipart request can contain, with the names of their parts. */
enum UploadPartName {
  TRAIN_IMAGES("trainImages"),
  TRAIN_LABELS("trainLabels"),
  TEST_IMAGES("testImages"),
  TEST_LABELS("testLabels"),
  TABLE("table"),
  TEST_TABLE("testTable"),
  PICTURES("pictures"),
  TEST_PICTURES("testPictures"),
  EXPORT("export");

  private final String part;

  UploadPartName(String part) {
    this.part = part;
  }

  String part() {
    return part;
  }

  static Optional<UploadPartName> of(String part) {
    return Arrays.stream(values()).filter(file -> file.part.equals(part)).findFirst();
  }
}
