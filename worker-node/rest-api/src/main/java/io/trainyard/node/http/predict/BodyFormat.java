package io.trainyard.node.http.predict;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.Set;

/** The format in which a request sends many items. */
enum BodyFormat {
  JSON,
  /** Pictures or a table as the parts of a form. */
  FORM,
  TABLE;

  static final String JSON_TYPE = "application/json";
  static final String FORM_TYPE = "multipart/form-data";

  /** Browsers and tools send tables with any of these types. */
  static final Set<String> TABLE_TYPES =
      Set.of(
          "text/csv",
          "text/tab-separated-values",
          "text/plain",
          "application/csv",
          "application/gzip",
          "application/octet-stream",
          "application/vnd.ms-excel",
          "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
          "application/x-gzip",
          "application/zip");

  /**
   * Returns the format of a media type in lower case.
   *
   * @throws TrainyardException UNSUPPORTED_MEDIA_TYPE for any other type
   */
  static BodyFormat of(String mediaType) {
    if (mediaType.equals(JSON_TYPE)) {
      return JSON;
    }
    if (mediaType.equals(FORM_TYPE)) {
      return FORM;
    }
    if (TABLE_TYPES.contains(mediaType)) {
      return TABLE;
    }
    throw new TrainyardException(
        ErrorCode.UNSUPPORTED_MEDIA_TYPE,
        "Send a table with Content-Type: text/csv, rows or items as application/json, and pictures"
            + " as multipart/form-data.");
  }
}
