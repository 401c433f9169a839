package io.trainyard.node.worker.script;

import io.trainyard.contract.codec.TextEncoding;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The lines of a requirements.txt as pip gets them.
 *
 * @param local whether they name other files of the folder, on which the environment then depends
 */
record Requirements(List<String> lines, boolean local) {
  /** Also as "pip freeze" writes it for a client that was installed from its sources. */
  private static final Pattern CLIENT =
      Pattern.compile("(?i)trainyard(?![\\w.-]).*|.*#egg=trainyard(&.*)?|.*[/\\\\]client-python/?");

  private static final Pattern LOCAL =
      Pattern.compile(
          "(?!.*://)(\\.|-[rcf]|--(requirement|constraint|find-links)|.*([/\\\\]|\\.whl|\\.tar\\.gz|\\.zip)).*|.*file:.*");

  /** An editable package would point into a folder that is deleted after the run. */
  static Requirements parse(byte[] file) {
    List<String> lines =
        TextEncoding.text(file, null)
            .replaceAll("\\\\\\R", " ")
            .lines()
            .map(line ->
                line.replaceFirst("(^|\\s)#.*", "")
                    .strip()
                    .replaceFirst("^(-e|--editable)[\\s=]+", ""))
            .filter(line -> !line.isEmpty() && !CLIENT.matcher(line).matches())
            .toList();
    return new Requirements(lines, lines.stream().anyMatch(LOCAL.asMatchPredicate()));
  }
}
