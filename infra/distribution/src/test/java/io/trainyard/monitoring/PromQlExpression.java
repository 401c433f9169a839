package io.trainyard.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A PromQL expression of a dashboard or an alert.
 *
 * @param where the panel or alert that it belongs to
 * @param shown whether it belongs to a dashboard
 */
record PromQlExpression(String where, String text, boolean shown) {
  private static final Pattern LABEL_LISTS =
      Pattern.compile("\\b(?:by|without|on|ignoring|group_left|group_right)\\s*\\([^)]*\\)");
  private static final Pattern LABEL_ARGUMENT = Pattern.compile("(?<=\\()\"\\w+\"");
  private static final Pattern RANGES = Pattern.compile("\\[[^\\]]*]");
  private static final Pattern SELECTOR =
      Pattern.compile("(?<![\\w:.])([a-zA-Z_:][\\w:]*)\\s*(\\{[^}]*})?\\s*(\\(?)");
  private static final Set<String> OPERATORS = Set.of("and", "or", "unless", "bool", "offset");

  /** The expressions of all dashboards and alert rules. */
  static List<PromQlExpression> all() {
    List<PromQlExpression> all = new ArrayList<>();
    for (Path file : InfraFiles.dashboards()) {
      JsonNode dashboard = InfraFiles.json(file);
      for (JsonNode panel : dashboard.path("panels")) {
        String where = dashboard.path("title").asText() + " / " + panel.path("title").asText();
        for (JsonNode target : panel.path("targets")) {
          all.add(new PromQlExpression(where, target.path("expr").asText(), true));
        }
      }
    }
    for (JsonNode group : InfraFiles.yaml(InfraFiles.ALERTS).path("groups")) {
      for (JsonNode rule : group.path("rules")) {
        String where = "alert " + rule.path("alert").asText();
        all.add(new PromQlExpression(where, rule.path("expr").asText(), false));
      }
    }
    return all;
  }

  /** The text as Grafana sends it for a dashboard of 30 minutes, with this range for rates. */
  String textWithRange(String range) {
    return text.replace("$__rate_interval", range).replace("$__range", "30m");
  }

  /** The selected series: names with their label matchers. */
  Stream<String> selectors() {
    String bare = RANGES.matcher(LABEL_LISTS.matcher(text).replaceAll(" ")).replaceAll("");
    Matcher found = SELECTOR.matcher(LABEL_ARGUMENT.matcher(bare).replaceAll(""));
    List<String> selectors = new ArrayList<>();
    while (found.find()) {
      boolean function = !found.group(3).isEmpty();
      if (!function && !OPERATORS.contains(found.group(1))) {
        selectors.add(found.group(1) + (found.group(2) == null ? "" : found.group(2)));
      }
    }
    return selectors.stream();
  }

  @Override
  public String toString() {
    return where + ": " + text;
  }
}
