package io.trainyard.node.http.openapi;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.dataset.ColumnUse;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** The documentation of an upload's form fields and files. */
final class UploadBodyDocs {
  private static final Map<String, String> FILES = new LinkedHashMap<>();
  private static final Map<String, String> FIELDS = new LinkedHashMap<>();

  static {
    FILES.put(
        "table",
        "A table with a column to predict: CSV, also compressed with gzip or zip, XLSX, ODS, Parquet, JSON Lines or"
            + " ARFF.");
    FILES.put("testTable", "A table with the same columns, used as the test set.");
    FILES.put(
        "pictures",
        "A zip file of pictures: in one folder for each class, or with a table or file names that"
            + " give the classes or numbers. Or a zip file of .txt files, in one folder for each class.");
    FILES.put(
        "testPictures",
        "A zip file of the same structure, used as the test set; otherwise folders named `test` in"
            + " `pictures` are used.");
    FILES.put("trainImages", "An IDX file, compressed with gzip or not; requires `trainLabels`.");
    FILES.put("trainLabels", "An IDX file, compressed with gzip or not.");
    FILES.put("testImages", "An IDX file, compressed with gzip or not; requires `testLabels`.");
    FILES.put("testLabels", "An IDX file, compressed with gzip or not.");
    FIELDS.put(
        "label",
        "For a table: the column to predict, by name or by number from 1."
            + " For pictures: the level of the folders that are the classes, from 1, or a"
            + " column of the table beside them.");
    FIELDS.put("predict", "Whether the label is `classes` or a `number`.");
    FIELDS.put(
        "mergeClasses",
        "`true` makes one class of names that differ only in letter case or a final period.");
    FIELDS.put(
        "header",
        "For a table: whether its first line contains the column names, `true` or `false`.");
    FIELDS.put(
        "delimiter",
        "For a table: the delimiter, which is a comma, semicolon, tab, vertical bar or blank.");
    FIELDS.put(
        "decimalComma",
        "For a table: `true` reads 1,234 as 1.234, `false` as 1234, where"
            + " the cells leave it open.");
    FIELDS.put(
        "dayFirst",
        "For a table: `true` reads 03/04/2026 as the third of April, `false` as the fourth of"
            + " March, where the cells leave it open.");
    FIELDS.put(
        "columnUses",
        "For a table: what becomes of single columns, by name or by number from 1, as a JSON"
            + " object such as `{\"age\":\"NUMBER\",\"ticket\":\"LEFT_OUT\"}`. Others are detected."
            + " The uses are "
            + Arrays.stream(ColumnUse.values())
                .map(use -> "`" + use + "`")
                .collect(Collectors.joining(", "))
            + ".");
    FIELDS.put(
        "textColumns",
        "For a table: columns to learn from as text, by name or by number from 1, as a JSON list such"
            + " as `[\"review\"]`. Columns of sentences are detected.");
    FIELDS.put(
        "resize", "For pictures: the size to scale them to, as rows x columns, such as `28x28`.");
    FIELDS.put("as", "Whether tables hold recordings, `series`, or independent rows, `table`.");
    FIELDS.put("idColumn", "For recordings: the column that names the recording of a row.");
    FIELDS.put("timeColumn", "For recordings: the column that orders the rows of a recording.");
    FIELDS.put("window", "For a log: the number of rows in a window.");
    FIELDS.put("stride", "For a log: the rows from the start of one window to that of the next.");
    FIELDS.put(
        "joinFiles",
        "For recordings: whether the tables of a folder are the sensors of one recording.");
    FIELDS.put("grey", "For pictures: `true` removes colours.");
    FIELDS.put(
        "testShare",
        "The share of items, such as `0.1`, that becomes the test set if none is uploaded.");
    FIELDS.put(
        "group",
        "For a table: the column whose equal cells keep rows in one split, by name or by number from 1, or `none`. Repeated ids are detected.");
    FIELDS.put(
        "split",
        "`random` draws each item alone, also equal ones. `time` tests on the latest rows of a table.");
    FIELDS.put("seed", "The seed for the choice of test items.");
  }

  private UploadBodyDocs() {}

  static ObjectNode requestBody() {
    ObjectNode body = JsonNodeFactory.instance.objectNode().put("required", true);
    ObjectNode schema =
        body.putObject("content").putObject("multipart/form-data").putObject("schema");
    schema.put("type", "object");
    schema.putArray("required").add("name");
    ObjectNode properties = schema.putObject("properties");
    properties.putObject("name").put("type", "string");
    FILES.forEach(
        (part, description) ->
            properties
                .putObject(part)
                .put("type", "string")
                .put("contentMediaType", "application/octet-stream")
                .put("description", description));
    FIELDS.forEach(
        (field, description) ->
            properties.putObject(field).put("type", "string").put("description", description));
    return body;
  }
}
