package io.trainyard.node.worker.script;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The few variables of the computer's owner that a queued script and its pip get. */
record OwnerSettings(Map<String, String> variables) {
  /** These name files, which a sandbox must show. */
  private static final String WITH_FILES =
      "SSL_CERT_(FILE|DIR)|(REQUESTS|CURL)_CA_BUNDLE|GIT_SSL_CAINFO|LD_LIBRARY_PATH"
          + "|(CUDA|ROCM)_(HOME|PATH)"
          + "|PIP_((EXTRA_)?INDEX_URL|FIND_LINKS|(CLIENT_)?CERT|(BUILD_)?CONSTRAINT)";

  private static final Pattern PASSED =
      Pattern.compile(
          "(?i)PATH|LANG|LANGUAGE|LC_(ALL|CTYPE)|TZ|USER|LOGNAME|TMPDIR|PYTHONPATH|PYTHONUSERBASE"
              + "|(HTTPS?|ALL|NO)_PROXY|HF_ENDPOINT|(CUDA|HIP|ROCR)_VISIBLE_DEVICES"
              + "|HSA_OVERRIDE_GFX_VERSION|PIP_(NO_INDEX|TRUSTED_HOST|PROXY|(DEFAULT_)?TIMEOUT"
              + "|RETRIES|(NO|ONLY|PREFER)_BINARY|NO_BUILD_ISOLATION|UPLOADED_PRIOR_TO)"
              // Programs of Windows fail without these.
              + "|SYSTEM(ROOT|DRIVE)|WINDIR|COMSPEC|PATHEXT|TE?MP|OS|USERNAME|(LOCAL)?APPDATA"
              + "|PROGRAM(DATA|FILES)|NUMBER_OF_PROCESSORS|PROCESSOR_ARCHITECTURE|"
              + WITH_FILES);

  /** As in pip, a variable takes precedence over the files. */
  static OwnerSettings of(Map<String, String> fromFiles, Map<String, String> owner) {
    Map<String, String> passed = new HashMap<>(fromFiles);
    passed.putAll(owner);
    passed.keySet().removeIf(PASSED.asMatchPredicate().negate());
    return new OwnerSettings(passed);
  }

  Stream<Path> files() {
    return variables.entrySet().stream()
        .filter(variable -> variable.getKey().matches(WITH_FILES))
        .map(Map.Entry::getValue)
        .flatMap(value -> Stream.concat(Stream.of(value), Stream.of(value.split("[\\s:]+(//)?"))))
        .filter(word -> word.startsWith("/"))
        .map(Path::of);
  }
}
