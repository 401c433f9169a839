package io.trainyard.system.script;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** Makes the relay MLflow's destination, unless the user has set one up. */
final class MlflowDestination {
  private static final String VARIABLE = "MLFLOW_TRACKING_URI";
  private static final Pattern ASSIGNMENT =
      Pattern.compile("(?m)^(export +)?" + VARIABLE + " *= *\\S");

  private MlflowDestination() {}

  /** Call it while the variables still name the relay of an enclosing {@code trainyard run}. */
  static void choose(Map<String, String> variables, Path folder, String relay) {
    String given = variables.getOrDefault(VARIABLE, "");
    boolean enclosed = given.equals(variables.get(ScriptProcess.RUN_URL));
    if (enclosed || (given.isEmpty() && !hasStore(folder) && !isInDotenv(folder))) {
      variables.put(VARIABLE, relay);
      // MLflow would print links to pages that the relay does not have.
      variables.put("MLFLOW_SUPPRESS_PRINTING_URL_TO_STDOUT", "true");
    }
  }

  /** As for MLflow itself, a folder "mlruns" counts only if it has an experiment. */
  private static boolean hasStore(Path folder) {
    File[] experiments = folder.resolve("mlruns").toFile().listFiles();
    return Files.exists(folder.resolve("mlflow.db"))
        || Arrays.stream(Objects.requireNonNullElse(experiments, new File[0]))
            .anyMatch(experiment -> new File(experiment, "meta.yaml").exists());
  }

  /** {@code load_dotenv} does not replace a variable that is set. */
  private static boolean isInDotenv(Path folder) {
    Path file = folder.resolve(".env");
    try {
      return Files.isRegularFile(file)
          && ASSIGNMENT.matcher(Files.readString(file, StandardCharsets.ISO_8859_1)).find();
    } catch (IOException _) {
      // The script cannot read it either.
      return false;
    }
  }
}
