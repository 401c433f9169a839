package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A file that a run keeps.
 *
 * @param name a relative path with slashes
 * @param id the SHA-256 of its content
 * @param modifiedAt when it was written, in milliseconds since 1970; null if that is not known
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScriptFile(String name, String id, long bytes, @Nullable Long modifiedAt) {
  /** The uncommitted changes of the script. */
  public static final String CHANGES = "trainyard/changes.diff";

  private static final Pattern WEIGHTS =
      Pattern.compile(
          "(?i).*\\.(pt|pth|tar|msgpack|ckpt|safetensors|bin|distcp|onnx|gguf|h5|keras|pkl|joblib"
              + "|pickle|zip|npz|data-\\d+-of-\\d+)");
  private static final Pattern UNSAFE = Pattern.compile("[\\\\:]|(^|/)[. ]*(/|$)");

  public ScriptFile {
    checkName(name);
    ScriptLimits.require(
        id.matches("[0-9a-f]{64}") && bytes >= 0, "id", "A file needs a hash and a size.");
  }

  /** Whether Trainyard has written it to describe the run, so that it is no result. */
  public boolean describesRun() {
    return name.equals(CHANGES) || name.equals("trainyard/packages.txt");
  }

  /** Whether a file of this name usually has a checkpoint. */
  public static boolean isWeights(String name) {
    return WEIGHTS.matcher(name).matches();
  }

  /** Refuses a name that could lead out of the folder into which the file is saved. */
  public static void checkName(String name) {
    ScriptLimits.require(
        ScriptLimits.isName(name) && !UNSAFE.matcher(name).find(),
        "name",
        "The name of a file must be a relative path of up to 250 printable characters, without \"..\", \\ and :.");
  }

  /** The same for the files and folders that a script writes again under new numbers. */
  public static String familyOf(String name) {
    return name.replaceAll("(?<!\\.h)\\d+", "0"); // The extension .h5 stays.
  }
}
