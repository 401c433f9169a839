package io.trainyard.node.http.openapi;

import static java.util.Map.entry;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.samskivert.mustache.Mustache;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.model.PredictionList;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.score.Assessment;
import io.trainyard.node.http.route.SingleItemPredictRoutes;
import io.trainyard.node.service.Runs;
import io.trainyard.system.file.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The documentation of each route, read once from the YAML resources of this package. */
public final class RouteDocs {
  /** Default waiting time after which an audit lists a run. */
  public static final int DEFAULT_AUDIT_WAITING_MINUTES = 10;

  public static final int MAX_AUDIT_WAITING_MINUTES = 10_000;

  private static final List<String> FILES =
      List.of(
          "training",
          "runs",
          "scripts",
          "searches",
          "datasets",
          "models",
          "encoders",
          "transfer",
          "tokens",
          "people",
          "cluster",
          "node");

  /** The limits and choices that the resources take from the code. */
  private static final Map<String, Object> VALUES =
      Map.ofEntries(
          entry("modelTypeOverview", escaped(ModelType.overview(Locale.ENGLISH))),
          entry("modelTypes", choices(ModelType.values())),
          entry("archivedChoices", choices(RunQuery.Archived.values())),
          entry("invertChoices", choices(PictureUse.Invert.values())),
          entry("fitChoices", choices(PictureUse.Fit.values())),
          entry("columnUses", inBackticks(ColumnUse.values())),
          entry(
              "pictureTypes",
              String.join(", ", new TreeSet<>(SingleItemPredictRoutes.PICTURE_TYPES))),
          entry("predictionListHeader", PredictionList.HEADER),
          entry("minSampledPoints", Runs.MIN_SAMPLED_POINTS),
          entry("maxSampledPoints", Runs.MAX_SAMPLED_POINTS),
          entry("defaultAssessedItems", Assessment.DEFAULT_ITEMS),
          entry("maxAssessedItems", Assessment.MAX_ITEMS),
          entry("defaultAuditWaitingMinutes", DEFAULT_AUDIT_WAITING_MINUTES),
          entry("maxAuditWaitingMinutes", MAX_AUDIT_WAITING_MINUTES));

  private static final Mustache.Compiler TEMPLATES =
      Mustache.compiler().escapeHTML(false).strictSections(true);
  private static final Pattern PARTIAL = Pattern.compile("(?m)^( *)\\{\\{> ([\\w-]+)}}\\R");
  private static final YAMLMapper YAML =
      YAMLMapper.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .build();
  private static final Map<Route, RouteDoc> DOCS = readAll();

  private RouteDocs() {}

  public static RouteDoc of(Route route) {
    return Objects.requireNonNull(DOCS.get(route), () -> "no file in routes/ documents " + route);
  }

  /** Fills and parses a resource, whose name is given without its extension. */
  static ObjectNode read(String name) {
    try {
      return (ObjectNode) YAML.readTree(TEMPLATES.compile(withPartials(name)).execute(VALUES));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(name + ".yaml is no YAML", e);
    }
  }

  private static Map<Route, RouteDoc> readAll() {
    Map<Route, RouteDoc> docs = new EnumMap<>(Route.class);
    ObjectNode defaults = read("route-defaults");
    for (String name : FILES) {
      ObjectNode file = read("routes/" + name);
      defaults.set("tag", file.required("tag"));
      for (Map.Entry<String, JsonNode> route : file.required("routes").properties()) {
        if (docs.put(Route.valueOf(route.getKey()), merge(defaults, route)) != null) {
          throw new IllegalStateException("two files document " + route.getKey());
        }
      }
    }
    return docs;
  }

  private static RouteDoc merge(ObjectNode defaults, Map.Entry<String, JsonNode> route) {
    try {
      JsonNode merged = YAML.readerForUpdating(defaults.deepCopy()).readValue(route.getValue());
      return YAML.treeToValue(merged, RouteDoc.class);
    } catch (IOException e) {
      throw new UncheckedIOException("invalid documentation of " + route.getKey(), e);
    }
  }

  /** JMustache loses the indentation of a partial that repeats a section, and YAML needs it. */
  private static String withPartials(String name) {
    return PARTIAL
        .matcher(text(name))
        .replaceAll(tag ->
            Matcher.quoteReplacement(text("shared/" + tag.group(2)).indent(tag.group(1).length())));
  }

  private static String text(String name) {
    return Resources.text(RouteDocs.class, name + ".yaml");
  }

  private static String escaped(String text) {
    return new String(JsonStringEncoder.getInstance().quoteAsString(text));
  }

  /** Returns a YAML list; the quotes keep {@code true} a string. */
  private static String choices(Enum<?>[] constants) {
    return Arrays.stream(constants)
        .map(constant -> '"' + constant.name().toLowerCase(Locale.ROOT) + '"')
        .collect(Collectors.joining(", ", "[", "]"));
  }

  private static String inBackticks(Enum<?>[] constants) {
    return Arrays.stream(constants).map(Enum::name).collect(Collectors.joining("`, `", "`", "`"));
  }
}
