package io.trainyard.data.extension.detection.annotation;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.archive.ArchivePath;
import java.io.IOException;
import java.io.StringReader;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.lang3.math.NumberUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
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

  private static final Logger LOG = LoggerFactory.getLogger(YoloNames.class);
  private static final int MAX_LINES = 5000;
  private static final int MAX_YAML_LENGTH = 1 << 20;
  private static final Pattern NAMES = Pattern.compile("(?m)^\\h*names\\h*:");
  private static final Pattern NEXT_KEY = Pattern.compile("\\R\\h*([a-zA-Z_][\\w-]*\\h*:|---)");
  private static final Pattern ENTRY = Pattern.compile("(?m)^ *(-|['\"]?\\d+['\"]? *:) *+(?=\\S)");
  private static final Pattern UNQUOTED = Pattern.compile("(?m)^( -| \\S+ *:) ([^'\"].*?)( #.*)?$");

  static YoloNames read(AnnotationFiles files, ArchivePath file) throws IOException {
    String text = files.text(file);
    if (file.ending().matches("ya?ml")) {
      return ofYaml(text);
    }
    Map<Integer, String> names = new TreeMap<>();
    text.lines().limit(MAX_LINES).forEach(line -> names.put(names.size(), line.strip()));
    // A blank line has a number, too.
    names.values().removeIf(String::isEmpty);
    return new YoloNames(names, false);
  }

  static YoloNames ofYaml(String text) throws MalformedAnnotationException {
    String[] parts = NAMES.split(text.replace('\t', ' '), 2);
    Map<Integer, String> names = new TreeMap<>();
    try {
      names = namesIn(text);
    } catch (YAMLException e) {
      LOG.debug("only the names are read of YAML that is not valid: {}", e.getMessage());
    }
    try {
      if (parts.length > 1 && (names.isEmpty() || names.containsValue(""))) {
        names = namesIn(repaired(NEXT_KEY.split(parts[1], 2)[0]));
      }
    } catch (YAMLException e) {
      throw new MalformedAnnotationException(0, ImportNote.FAULT_SYNTAX.sentence("YAML"), e);
    }
    names.entrySet().removeIf(entry -> entry.getKey() < 0 || entry.getValue().isEmpty());
    return new YoloNames(
        names, text.lines().anyMatch(line -> line.strip().startsWith("kpt_shape")));
  }

  /** People forget indentation, blanks and quotes. A block scalar needs no quotes. */
  private static String repaired(String list) {
    String indented = ENTRY.matcher("names: " + list).replaceAll(" $1 ");
    return UNQUOTED.matcher(indented).replaceAll("$1 |-\n   $2");
  }

  /** Nodes construct no objects and copy no aliases, and they keep names such as "no" and "007". */
  private static Map<Integer, String> namesIn(String yaml) throws MalformedAnnotationException {
    LoaderOptions limits = new LoaderOptions();
    limits.setCodePointLimit(MAX_YAML_LENGTH);
    Node list =
        entries(new Yaml(new SafeConstructor(limits)).compose(new StringReader(yaml)))
            .filter(entry -> text(entry.getKeyNode()).equals("names"))
            .map(NodeTuple::getValueNode)
            .findFirst()
            .orElse(null);
    Map<Integer, String> names = new TreeMap<>();
    if (list instanceof SequenceNode sequence) {
      sequence.getValue().stream()
          .limit(MAX_LINES)
          .forEach(name -> names.put(names.size(), text(name)));
    }
    UniqueIds numbers = new UniqueIds("names");
    for (NodeTuple entry : entries(list).limit(MAX_LINES).toList()) {
      names.put(NumberUtils.toInt(text(entry.getKeyNode()), -1), text(entry.getValueNode()));
      numbers.add(text(entry.getKeyNode()), text(entry.getValueNode()));
    }
    Optional<String> why = numbers.fault();
    if (why.isPresent()) {
      throw new MalformedAnnotationException(0, why.get(), null);
    }
    return names;
  }

  private static Stream<NodeTuple> entries(@Nullable Node node) {
    return node instanceof MappingNode map ? map.getValue().stream() : Stream.empty();
  }

  private static String text(Node node) {
    return node instanceof ScalarNode scalar ? scalar.getValue().strip() : "";
  }
}
