package io.trainyard.system.script.queue;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Files and folders with keys, which are sent neither to a queued script nor back from it. */
public final class KeyFiles {
  private static final Pattern NAMES =
      Pattern.compile(
          "(?i)\\.env(rc|\\..*)?|.*\\.(env|pem|key|p12|pfx|ppk)|id_(rsa|dsa|ecdsa|ed25519).*"
              + "|\\.(ssh|aws|azure|gnupg|kube|docker|pypirc|npmrc|git-credentials)|auth-header|[._]netrc|(kaggle|credentials)\\.json");

  private KeyFiles() {}

  public static boolean isKey(String fileName) {
    return NAMES.matcher(fileName).matches();
  }

  /** Whether a part of a path with slashes is a key, or a folder for keys. */
  public static boolean leadsToKey(String path) {
    return Stream.of(path.split("/")).anyMatch(KeyFiles::isKey);
  }
}
