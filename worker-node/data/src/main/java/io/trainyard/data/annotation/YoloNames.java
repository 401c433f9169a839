package io.trainyard.data.annotation;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.archive.ArchivePath;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.lang3.math.NumberUtils;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * The names of YOLO's class numbers, from a list such as classes.txt or from data.yaml.
 *
 * @param keypoints whether the numbers after a box are points of a pose, and no polygon
 */
record YoloNames(Map<Integer, String> names, boolean keypoints) {
  static final String FILES = "(_?classes|labels)\\.txt|.*\\.(ya?ml|names|labels)";
  static final YoloNames NONE = new YoloNames(Map.of(), false);

  private static final int MAX_LINES = 5000;
  private static final int MAX_YAML_LENGTH = 1 << 20;
  private static final Pattern NAMES = Pattern.compile("(?m)^\\h*(?=names\\h*:)");
  private static final Pattern NEXT_KEY = Pattern.compile("\\R\\h*[a-zA-Z_]+\\h*:");

  static YoloNames read(AnnotationFiles files, ArchivePath file) throws IOException {
    String text = files.text(file);
    if (file.ending().matches("ya?ml")) {
      return text.contains("names") ? ofYaml(text) : NONE;
    }
    List<String> lines = text.lines().map(String::strip).limit(MAX_LINES).toList();
    Map<Integer, String> names = new TreeMap<>();
    lines.forEach(line -> names.put(names.size(), line));
    // A blank line has a number, too.
    names.values().removeIf(String::isEmpty);
    return new YoloNames(names, false);
  }

  static YoloNames ofYaml(String text) throws MalformedAnnotationException {
    try {
      return new YoloNames(
          namesIn(text.replace('\t', ' ')),
          text.lines().anyMatch(line -> line.strip().startsWith("kpt_shape")));
    } catch (YAMLException e) {
      throw new MalformedAnnotationException(0, ImportNote.FAULT_SYNTAX.sentence("YAML"), e);
    }
  }

  /** A fault under another key, such as a Windows path in double quotes, does not matter. */
  private static Map<Integer, String> namesIn(String text) {
    try {
      return namesIn(compose(text));
    } catch (YAMLException e) {
      String[] parts = NAMES.split(text, 2);
      return namesIn(compose(NEXT_KEY.split(parts[parts.length - 1], 2)[0]));
    }
  }

  /** Nodes construct no objects and copy no aliases, and they keep names such as "no" and "007". */
  private static @Nullable Node compose(String text) {
    LoaderOptions limits = new LoaderOptions();
    limits.setCodePointLimit(MAX_YAML_LENGTH);
    return new Yaml(new SafeConstructor(limits)).compose(new StringReader(text));
  }

  private static Map<Integer, String> namesIn(@Nullable Node root) {
    Map<Integer, String> names = new TreeMap<>();
    // The key may also be one level down, in the settings of a training.
    Node list =
        Stream.concat(entries(root), entries(root).flatMap(entry -> entries(entry.getValueNode())))
            .filter(entry -> text(entry.getKeyNode()).equals("names"))
            .map(NodeTuple::getValueNode)
            .findFirst()
            .orElse(null);
    if (list instanceof SequenceNode sequence) {
      sequence.getValue().stream()
          .limit(MAX_LINES)
          .forEach(name -> names.put(names.size(), text(name)));
    }
    entries(list)
        .limit(MAX_LINES)
        .forEach(
            entry ->
                names.put(
                    NumberUtils.toInt(text(entry.getKeyNode()), -1), text(entry.getValueNode())));
    names.entrySet().removeIf(entry -> entry.getKey() < 0 || entry.getValue().isEmpty());
    return names;
  }

  private static Stream<NodeTuple> entries(@Nullable Node node) {
    return node instanceof MappingNode map ? map.getValue().stream() : Stream.empty();
  }

  private static String text(Node node) {
    return node instanceof ScalarNode scalar ? scalar.getValue().strip() : "";
  }
}
