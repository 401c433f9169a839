package io.trainyard.node.worker.script;

import io.trainyard.system.file.Resources;
import io.trainyard.system.script.BundledClient;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The Python client of this installation, in a folder for PYTHONPATH. There pip takes it for
 * installed, and a constraint names a local version, which no package index can have. So no
 * requirement can bring in the package "trainyard" of the index, which is somebody else's.
 *
 * @param dependencies the packages that it needs
 */
record OwnClient(BundledClient files, List<String> dependencies) {
  private static final Pattern VERSION = Pattern.compile("(?m)^version = \"(.+)\"");
  private static final Pattern DEPENDENCIES =
      Pattern.compile("(?m)^dependencies = \\[\\s*\"([^]]+)\",?\\s*]");

  static OwnClient unpack(Path folder) throws IOException {
    BundledClient files = BundledClient.unpack(folder);
    String settings = Resources.text(BundledClient.class, "/client-python/pyproject.toml");
    String version = value(VERSION, settings) + "+installed";
    Path info = Files.createDirectory(folder.resolve("trainyard-" + version + ".dist-info"));
    Files.write(
        info.resolve("METADATA"),
        List.of("Metadata-Version: 2.1", "Name: trainyard", "Version: " + version));
    OwnClient client =
        new OwnClient(files, List.of(value(DEPENDENCIES, settings).split("\",\\s*\"")));
    Files.write(client.constraint(), List.of("trainyard==" + version));
    return client;
  }

  private static String value(Pattern setting, String settings) {
    return setting.matcher(settings).results().findFirst().orElseThrow().group(1);
  }

  Path folder() {
    return files.folder();
  }

  private Path constraint() {
    return folder().resolve("constraint.txt");
  }

  /** Variables also reach the pip that builds a package, and one that a script starts. */
  Map<String, String> variables(Map<String, String> inherited) {
    Map<String, String> variables = new HashMap<>();
    String path = inherited.getOrDefault("PYTHONPATH", "");
    variables.put("PYTHONPATH", folder() + (path.isEmpty() ? "" : File.pathSeparator + path));
    variables.put("PIP_CONSTRAINT", constrained("PIP_CONSTRAINT", inherited));
    return variables;
  }

  /** Not for the script, because pip refuses this variable beside --no-build-isolation. */
  Map<String, String> buildVariables(Map<String, String> inherited) {
    return inherited.containsKey("PIP_NO_BUILD_ISOLATION")
        ? Map.of()
        : Map.of("PIP_BUILD_CONSTRAINT", constrained("PIP_BUILD_CONSTRAINT", inherited));
  }

  private String constrained(String name, Map<String, String> inherited) {
    return (constraint().toUri() + " " + inherited.getOrDefault(name, "")).strip();
  }
}
