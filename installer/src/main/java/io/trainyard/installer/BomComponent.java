package io.trainyard.installer;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A third-party component, as an entry of a bill of materials (CycloneDX). */
record BomComponent(JsonNode json) {
  private static final Pattern CLASSIFIER = Pattern.compile("[?&]classifier=([^&]+)");

  String reference() {
    return text("bom-ref");
  }

  /** The file name that Maven gives the jar. */
  String jar() {
    Matcher classifier = CLASSIFIER.matcher(text("purl"));
    return text("name")
        + "-"
        + text("version")
        + (classifier.find() ? "-" + classifier.group(1) : "")
        + ".jar";
  }

  /** The component's line in the notices. */
  String line() {
    String group = text("group");
    return (group.isEmpty() ? "" : group + ":")
        + (text("name") + " " + text("version")).strip()
        + (reference().startsWith("inside:") ? " (" + text("description") + ")" : "")
        + " · "
        + licences()
        + site();
  }

  String licences() {
    List<String> names = new ArrayList<>();
    for (JsonNode choice : json.path("licenses")) {
      JsonNode licence = choice.path("license");
      names.add(
          choice
              .path("expression")
              .asText(licence.path("id").asText(licence.path("name").asText())));
    }
    return names.isEmpty() ? "see its licence files below" : String.join(" or ", names);
  }

  private String site() {
    for (JsonNode reference : json.path("externalReferences")) {
      if (reference.path("type").asText().equals("website")) {
        return " · " + reference.path("url").asText();
      }
    }
    return "";
  }

  private String text(String field) {
    return json.path(field).asText();
  }
}
