package io.trainyard.data.tags;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.internal.text.GapWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Splits a cell such as red|big, "red, big" or ['red', 'big'] into its tags. */
public final class TagCells {
  private static final Pattern LIST =
      Pattern.compile("(?s)\\[[^|]*]|[\\[({]\\s*['\"].*[])}]|\\{[^|]*}|\\(\\)|c\\(\".*\\)|<\\S+>");

  /** NumPy prints lists without commas. */
  private static final Pattern WHOLE_NUMBERS = Pattern.compile("[\\d\\s]*");

  private static final Pattern OUTER_SPACE =
      Pattern.compile("^[\\h\\v]++|(?<![\\h\\v])[\\h\\v]++$");

  private static final Pattern JSON_START =
      Pattern.compile("(\\[\\s*)?\\{\\s*[\"'][^\"']*[\"']\\s*:");
  private static final List<String> JSON_FIELDS =
      List.of("choices", "labels", "taxonomy", "tags", "name", "label");

  /** Python prints its dictionaries with single quotes. */
  private static final ObjectMapper JSON_READER =
      JsonMapper.builder().enable(JsonReadFeature.ALLOW_SINGLE_QUOTES).build();

  private TagCells() {}

  /**
   * Returns the different tags in their order; none for an empty cell or one such as NA.
   *
   * @param separator counts outside of lists, as does a line break; {@link TagLabel#JOINER} always
   *     does. See {@link TagLabel#separator} for an empty one
   */
  public static List<String> parse(String cell, String separator) {
    String text = strip(cell);
    if (GapWords.isCertain(text) || text.equals("set()") || text.equals("character(0)")) {
      return List.of();
    }
    return split(String.join(TagLabel.JOINER, parts(text, separator))).stream()
        .map(TagCells::strip)
        .filter(tag -> !tag.isEmpty())
        .distinct()
        .toList();
  }

  private static List<String> parts(String text, String separator) {
    Optional<List<String>> json = jsonTags(text);
    if (json.isPresent()) {
      return json.get();
    }
    if (separator.isEmpty() && isVector(text)) {
      List<String> flags = flags(text);
      return IntStream.range(0, flags.size())
          .filter(at -> FlagColumns.isSet(flags.get(at)))
          .mapToObj(Integer::toString)
          .toList();
    }
    if (isList(text)) {
      String list = text.substring(text.startsWith("c(") ? 2 : 1, text.length() - 1);
      return text.startsWith("<") ? List.of(list.split("><", -1)) : items(list);
    }
    return (separator.isEmpty() ? text : text.replace(separator, "\n")).lines().toList();
  }

  /** Reads JSON such as {"choices": ["red"]} or [{"name": "red"}]; empty for other cells. */
  private static Optional<List<String>> jsonTags(String cell) {
    if (!JSON_START.matcher(cell).lookingAt()) {
      return Optional.empty();
    }
    List<String> tags = new ArrayList<>();
    try {
      addJsonTags(
          JSON_READER.readTree(
              cell.replaceAll(": True\\b", ": true").replaceAll(": (False|None)\\b", ": false")),
          tags);
    } catch (JsonProcessingException notJson) {
      return Optional.empty();
    }
    return Optional.of(tags);
  }

  private static void addJsonTags(JsonNode node, List<String> tags) {
    Optional<String> field = JSON_FIELDS.stream().filter(node::has).findFirst();
    if (field.isPresent()) {
      addJsonTags(node.path(field.get()), tags);
    } else if (node.isObject()) {
      // An object such as {"red": true, "big": 0.0} has a flag for each tag.
      node.properties().stream()
          .filter(entry -> entry.getValue().asDouble() >= 0.5)
          .forEach(entry -> tags.add(entry.getKey()));
    } else if (node.isArray()) {
      node.forEach(inner -> addJsonTags(inner, tags));
    } else if (!node.isNull()) {
      tags.add(node.asText());
    }
  }

  /** Recognises vectors such as [0, 1, 0], or NumPy's [0. 1. 0.]. */
  static boolean isVector(String cell) {
    return cell.matches("(?s)[\\[(].*\\S.*[])]")
        && flags(cell).stream().allMatch(FlagColumns::isFlag);
  }

  static List<String> flags(String vector) {
    return List.of(vector.substring(1, vector.length() - 1).strip().split("[,\\s]+", -1));
  }

  public static String union(String some, String others) {
    return Stream.concat(split(some).stream(), split(others).stream())
        .distinct()
        .collect(Collectors.joining(TagLabel.JOINER));
  }

  public static List<String> split(String joined) {
    return joined.isEmpty() ? List.of() : List.of(joined.split("\\|", -1));
  }

  static boolean isList(String cell) {
    return LIST.matcher(cell).matches();
  }

  private static List<String> items(String list) {
    if (WHOLE_NUMBERS.matcher(list).matches()) {
      return List.of(list.split("\\s+", -1));
    }
    List<String> items = new ArrayList<>();
    int at = 0;
    while (at < list.length()) {
      char first = list.charAt(at);
      if (first == '\'' || first == '"') {
        at = addQuoted(list, at, items);
      } else if (first == ',' || Character.isWhitespace(first)) {
        at++;
      } else {
        int comma = list.indexOf(',', at);
        String bare = list.substring(at, comma < 0 ? list.length() : comma);
        at += bare.length();
        if (!GapWords.isCertain(bare.strip()) && !bare.strip().equals("None")) {
          items.add(bare);
        }
      }
    }
    return items;
  }

  /** Returns the position behind the closing quote. */
  private static int addQuoted(String list, int start, List<String> items) {
    StringBuilder item = new StringBuilder();
    int at = start + 1;
    while (at < list.length() && list.charAt(at) != list.charAt(start)) {
      String rest = list.substring(at, Math.min(list.length(), at + 6));
      if (rest.startsWith("\\u") && rest.matches("..\\p{XDigit}{4}")) {
        // Python's json module writes all letters beyond ASCII like this.
        item.append((char) Integer.parseInt(rest.substring(2), 16));
        at += rest.length();
      } else {
        at += rest.length() > 1 && rest.charAt(0) == '\\' ? 1 : 0;
        item.append(list.charAt(at++));
      }
    }
    items.add(item.toString());
    return at + 1;
  }

  /** Also strips non-breaking spaces, which spreadsheets have. */
  private static String strip(String text) {
    return OUTER_SPACE.matcher(text).replaceAll("");
  }
}
