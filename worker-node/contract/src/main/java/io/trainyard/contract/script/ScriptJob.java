package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a computer needs to run a queued script.
 *
 * @param folder the id of the zip file with the script's folder
 * @param data the id of the zip file with its data; null without
 * @param dataPath where in the folder the script finds the data; null for "data"
 * @param bytes the sizes of the zip files by their ids, which the master fills in
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScriptJob(
    String folder,
    @Nullable String data,
    int gpus,
    @Nullable String dataPath,
    @Nullable Map<String, Long> bytes) {
  public ScriptJob {
    ScriptLimits.require(isHash(folder), "folder", "The folder must be the id of an archive.");
    ScriptLimits.require(
        data == null || isHash(data), "data", "The data must be the id of an archive.");
    ScriptLimits.require(
        gpus >= 0 && gpus <= ScriptLimits.MAX_GPUS,
        "gpus",
        "A script can have 0 to " + ScriptLimits.MAX_GPUS + " GPUs.");
    if (dataPath != null) {
      ScriptFile.checkName(dataPath);
    }
    bytes = bytes == null ? null : Collections.unmodifiableMap(new TreeMap<>(bytes));
  }

  private static boolean isHash(@Nullable String id) {
    return id != null && id.matches("[0-9a-f]{64}");
  }

  /** The ids of its zip files. */
  public Stream<String> archives() {
    return Stream.concat(Stream.of(folder), Stream.ofNullable(data));
  }
}
