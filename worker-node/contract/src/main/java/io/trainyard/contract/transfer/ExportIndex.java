package io.trainyard.contract.transfer;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.trainyard.contract.run.EndedRun;
import java.time.Instant;
import java.util.List;

/**
 * The index of an export and the last entry of its zip file. An export contains
 *
 * <ul>
 *   <li>{@code runs/ID/run.json}, an {@link EndedRun}
 *   <li>{@code runs/ID/metrics.jsonl} and {@code runs/ID/logs.jsonl}, one metric or log line per
 *       line
 *   <li>{@code runs/ID/media.jsonl} for a script, one picture, text or histogram per line
 *   <li>{@code datasets/ID.json}, a dataset as in REST answers
 *   <li>{@code blobs/SHA-256}, the files: models, checkpoints, weights of encoders, files of
 *       scripts, dataset manifests and chunks
 *   <li>{@value #NAME}, this record
 * </ul>
 *
 * @param format version of the file format; it grows when older versions can no longer read the
 *     file correctly, and readers ignore entries that they do not know
 * @param version version of the program that wrote the export
 * @param cluster id of the cluster's journal
 * @param runs ids of the exported runs
 * @param datasets ids of the exported datasets
 * @param entries all other entries of the file
 * @param omittedColumns the columns with ids and names whose cells the datasets lack in this file
 */
public record ExportIndex(
    int format,
    String version,
    String cluster,
    Instant exportedAt,
    List<String> runs,
    List<String> datasets,
    List<Entry> entries,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> omittedColumns) {
  public static final int FORMAT = 9;
  public static final String NAME = "trainyard.json";

  /** The folder of all runs; their files are in {@code blobs/}. */
  public static final String RUNS = "runs/";

  public record Entry(String name, long bytes, String sha256) {}

  public ExportIndex {
    runs = List.copyOf(runs);
    datasets = List.copyOf(datasets);
    entries = List.copyOf(entries);
    omittedColumns = List.copyOf(omittedColumns);
  }

  /** The name of the entry with a run's {@link EndedRun}. */
  public static String run(String id) {
    return RUNS + id + "/run.json";
  }

  public static String metrics(String run) {
    return RUNS + run + "/metrics.jsonl";
  }

  public static String logs(String run) {
    return RUNS + run + "/logs.jsonl";
  }

  public static String media(String run) {
    return RUNS + run + "/media.jsonl";
  }

  public static String dataset(String id) {
    return "datasets/" + id + ".json";
  }

  public static String blob(String id) {
    return "blobs/" + id;
  }
}
