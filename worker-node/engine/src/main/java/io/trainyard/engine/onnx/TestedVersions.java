package io.trainyard.engine.onnx;

import com.samskivert.mustache.Mustache;
import io.trainyard.engine.export.Templates;
import io.trainyard.system.file.Resources;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The versions of the libraries with which the exported programs are tested. CI installs those for
 * Python and JavaScript from the same resources that this class reads.
 */
final class TestedVersions {
  static final String ONNX_RUNTIME = "1.23.2";
  static final String TOKENIZERS = "ai.djl.huggingface:tokenizers:0.29.0";

  /** This overrides the version that the tokenizers depend on, which has CVE-2025-0851. */
  static final String DJL_API = "ai.djl:api:0.31.1";

  /** The Python packages, each as {@code name==version}. */
  static final List<String> PIP = lines("tested/pip.txt");

  /** The JavaScript packages, each as {@code name@version}. */
  static final List<String> NPM = lines("tested/npm.txt");

  private TestedVersions() {}

  /**
   * Adds the Java libraries, and a section that appends the tested version to each package inside
   * it.
   */
  static Templates addTo(Templates templates) {
    Mustache.Lambda pinned =
        (names, out) ->
            out.write(
                Stream.of(names.execute().split(" ", -1))
                    .map(TestedVersions::pinned)
                    .collect(Collectors.joining(" ")));
    return templates
        .with("onnxRuntime", ONNX_RUNTIME)
        .with("tokenizers", TOKENIZERS)
        .with("djlApi", DJL_API)
        .with("pinned", pinned);
  }

  private static String pinned(String name) {
    return Stream.concat(PIP.stream(), NPM.stream())
        .filter(line -> line.startsWith(name + "==") || line.startsWith(name + "@"))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("no tested version of " + name));
  }

  private static List<String> lines(String resource) {
    return Resources.text(TestedVersions.class, resource).lines().toList();
  }
}
