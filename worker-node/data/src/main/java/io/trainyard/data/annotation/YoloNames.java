package io.trainyard.data.annotation;

import io.trainyard.data.archive.ArchivePath;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The names of YOLO's class numbers, from a list such as classes.txt or from data.yaml.
 *
 * @param keypoints whether the numbers after a box are points of a pose, and no polygon
 */
record YoloNames(Map<Integer, String> names, boolean keypoints) {
  static final String FILES = "(_?classes|labels)\\.txt|.*\\.(ya?ml|names|labels)";
  static final YoloNames NONE = new YoloNames(Map.of(), false);

  private static final int MAX_LINES = 5000;
  private static final Pattern NAMES = Pattern.compile("names\\s*:\\s*(.*)");

  /** An entry of a list or a map in YAML: a number as its key, and a quoted or plain name. */
  private static final String ENTRY =
      "(?:['\"]?(\\d{1,6})['\"]?\\s*:\\s*)?(?:'((?:[^']|'')*+)'|\"([^\"]*+)\"|(%s))";

  private static final Pattern IN_BLOCK =
      Pattern.compile("(?:-\\s*|(?=['\"]?\\d+['\"]?\\s*:))" + ENTRY.formatted(".+"));
  private static final Pattern IN_BRACKETS =
      Pattern.compile(ENTRY.formatted("[^,\\s\\]}][^,\\]}]*") + "|[\\]}]");

  static YoloNames read(AnnotationFiles files, ArchivePath file) throws IOException {
    List<String> lines = files.text(file).lines().map(String::strip).limit(MAX_LINES).toList();
    if (file.ending().matches("ya?ml")) {
      return ofYaml(lines);
    }
    Map<Integer, String> names = new TreeMap<>();
    lines.forEach(line -> names.put(names.size(), line));
    // A blank line has a number, too.
    names.values().removeIf(String::isEmpty);
    return new YoloNames(names, false);
  }

  /** Reads the four ways in which YAML can write the key {@code names}. */
  static YoloNames ofYaml(List<String> lines) {
    List<String> rest =
        lines.stream()
            .map(line -> line.replaceFirst("(^|\\s)#[^'\"]*$|^#.*", "").strip())
            .dropWhile(NAMES.asMatchPredicate().negate())
            .map(
                line ->
                    NAMES.matcher(line).matches()
                        ? line.substring(line.indexOf(':') + 1).strip()
                        : line)
            .filter(line -> !line.isEmpty())
            .toList();
    Stream<MatchResult> entries =
        !rest.isEmpty() && rest.get(0).matches("[\\[{].*")
            ? IN_BRACKETS
                .matcher(String.join(" ", rest).substring(1))
                .results()
                .takeWhile(entry -> !entry.group().matches("[\\]}]"))
            : rest.stream()
                .map(IN_BLOCK::matcher)
                .takeWhile(Matcher::lookingAt)
                .map(Matcher::toMatchResult);
    Map<Integer, String> names = new TreeMap<>();
    entries
        .limit(MAX_LINES)
        .forEach(
            entry ->
                names.put(
                    entry.group(1) == null ? names.size() : Integer.parseInt(entry.group(1)),
                    name(entry)));
    return new YoloNames(names, lines.stream().anyMatch(line -> line.startsWith("kpt_shape")));
  }

  private static String name(MatchResult entry) {
    return entry.group(2) != null
        ? entry.group(2).replace("''", "'")
        : Objects.requireNonNullElse(entry.group(3), entry.group(4)).strip();
  }
}
