package io.trainyard.installer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The third-party components of the package, from the bills of materials that Maven writes for each
 * module. Modules have separate class paths, so a component may be in the package in several
 * versions.
 *
 * @param parts the components by their reference
 * @param needs the references of the components that each component depends on
 */
record BillOfMaterials(Map<String, BomComponent> parts, Map<String, Set<String>> needs) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * Reads the modules' bills and keeps the components that are in the package.
   *
   * @param jars the names of all third-party jars in the package
   * @param inside a file with components that are inside jars or unknown to Maven
   * @throws IOException also if a jar is in none of the bills
   */
  static BillOfMaterials of(List<Path> bills, Set<String> jars, Path inside) throws IOException {
    Map<String, BomComponent> components = new TreeMap<>();
    Map<String, Set<String>> needs = new TreeMap<>();
    for (Path bill : bills) {
      JsonNode json = JSON.readTree(bill.toFile());
      for (JsonNode entry : json.path("components")) {
        BomComponent component = new BomComponent(entry);
        if (jars.contains(component.jar())) {
          components.put(component.reference(), component);
        }
      }
      for (JsonNode needing : json.path("dependencies")) {
        Set<String> needed =
            needs.computeIfAbsent(needing.path("ref").asText(), ref -> new TreeSet<>());
        needing.path("dependsOn").forEach(ref -> needed.add(ref.asText()));
      }
    }
    refuseUnknown(jars, components.values());
    for (JsonNode entry : JSON.readTree(inside.toFile())) {
      components.put(new BomComponent(entry).reference(), new BomComponent(entry));
    }
    needs.keySet().retainAll(components.keySet());
    needs.values().forEach(needed -> needed.retainAll(components.keySet()));
    return new BillOfMaterials(components, needs);
  }

  private static void refuseUnknown(Set<String> jars, Collection<BomComponent> components)
      throws IOException {
    Set<String> unknown = new TreeSet<>(jars);
    unknown.removeAll(components.stream().map(BomComponent::jar).collect(Collectors.toSet()));
    if (!unknown.isEmpty()) {
      throw new IOException("No bill of materials lists " + unknown);
    }
  }

  /** Writes the bill in the CycloneDX format. */
  void write(Path file, String version, String time) throws IOException {
    ObjectNode root = JSON.createObjectNode();
    root.put("bomFormat", "CycloneDX").put("specVersion", "1.6").put("version", 1);
    ObjectNode metadata = root.putObject("metadata").put("timestamp", time);
    metadata
        .putObject("component")
        .put("type", "application")
        .put("bom-ref", "trainyard")
        .put("name", "Trainyard")
        .put("version", version);
    ArrayNode components = root.putArray("components");
    parts.values().forEach(component -> components.add(component.json()));
    ArrayNode dependencies = root.putArray("dependencies");
    Map<String, Set<String>> all = new LinkedHashMap<>();
    all.put("trainyard", parts.keySet());
    all.putAll(needs);
    all.forEach((ref, needed) -> {
      ArrayNode on = dependencies.addObject().put("ref", ref).putArray("dependsOn");
      needed.forEach(on::add);
    });
    Files.writeString(file, JSON.writerWithDefaultPrettyPrinter().writeValueAsString(root) + "\n");
  }
}
