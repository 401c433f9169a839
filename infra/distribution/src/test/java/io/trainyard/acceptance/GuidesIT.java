package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.acceptance.Guide.Step;
import io.trainyard.contract.encoder.Encoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Does what the guide of each kind of data says, on the command line and in Python. */
@Tag("long")
class GuidesIT {
  private static final Map<Guide, Encoder> ENCODERS =
      Map.of(
          Guide.TEXTS,
          Encoder.MINILM,
          Guide.PICTURES,
          Encoder.DINOV2_SMALL,
          Guide.OBJECTS,
          Encoder.DINOV2_SMALL,
          Guide.SOUNDS,
          Encoder.WHISPER_TINY,
          Guide.FORECASTS,
          Encoder.CHRONOS_2);
  private static final String NAME = "\\b(?:" + String.join("|", GuideInputs.NAMES) + ")\\b";
  private static final Pattern WORD = Pattern.compile("\"[^\"]*\"|\\S+");

  private final TestCluster cluster = TestCluster.shared();
  @TempDir Path folder;

  @ParameterizedTest
  @EnumSource
  void theCommandsPrintWhatTheGuideShows(Guide guide) throws IOException {
    prepare(guide);

    for (Step step : guide.steps()) {
      // One guide shows that the commands work in a shell, with paths relative to its folder.
      String printed =
          guide == Guide.TABLES ? run("sh", "-ec", step.command()) : call(step.command());

      assertHasForm(printed, step.output());
    }

    assertExported(guide);
  }

  /** Needs no new JVM. This one has another working folder, so files get their whole paths. */
  private String call(String command) {
    List<String> words = new ArrayList<>();
    for (MatchResult match : WORD.matcher(command).results().toList()) {
      String word = match.group().replace("\"", "");
      boolean isOutput = !words.isEmpty() && words.getLast().equals("-o");
      words.add(isOutput || Files.exists(folder.resolve(word)) ? folder + "/" + word : word);
    }
    assertThat(words.removeFirst()).isEqualTo("trainyard");
    return cluster.succeed(words.toArray(String[]::new)).out().replace(folder + "/", "");
  }

  @ParameterizedTest
  @EnumSource
  void thePythonPrintsTheVerdictThatTheGuideShows(Guide guide) throws IOException {
    String python = RealWeights.python("client-python", "worker-node/client-python");
    prepare(guide);
    String program =
        guide.steps().stream()
            .map(Step::python)
            .collect(Collectors.joining("\n", "import trainyard\n", ""));

    String printed = run(python, "-c", program);

    assertHasForm(printed, guide.find("(?m)^((?:Expect|Finds) .+)").findFirst().orElseThrow());
    assertExported(guide);
  }

  @Test
  void aPyTorchScriptTakesTheThreeSteps() throws IOException {
    String python = RealWeights.python("pytorch-benchmark", "infra/benchmarks");
    String guide = Files.readString(Path.of("../../docs/guide/own-code.md"));
    List<String> code = blocks(guide, "python");
    List<String> sessions = blocks(guide, "");
    String mended =
        code.get(0).replace("loss.backward()", "optimizer.zero_grad(); loss.backward()");
    String logging = mended.substring(0, mended.indexOf("for step")) + code.get(1);
    List<String> scripts = List.of(code.get(0), mended, logging, logging);

    // The worker has another Python, so the sandbox would hide this one.
    Path environment = Path.of(python).resolve("../..").normalize();
    Path base = Path.of(python).toRealPath().resolve("../..").normalize();

    assertThat(sessions).hasSameSizeAs(scripts);
    try {
      for (int i = 0; i < sessions.size(); i++) {
        Files.deleteIfExists(folder.resolve("model.pt"));
        Files.writeString(folder.resolve("train.py"), scripts.get(i));
        type(
            sessions
                .get(i)
                .replace("python train.py", python + " train.py")
                // On busy cores, several threads of PyTorch spin while they wait for each other.
                .replace("--queue", "--queue --env OMP_NUM_THREADS=1")
                .replace("allow host", "allow host --read " + environment + " --read " + base));
      }
    } finally {
      run("sh", "-ec", "trainyard scripts deny");
    }
  }

  private static List<String> blocks(String guide, String language) {
    return Pattern.compile("(?ms)^```(\\w*)\\n(.*?)^```$")
        .matcher(guide)
        .results()
        .filter(block -> block.group(1).equals(language))
        .map(block -> block.group(2))
        .toList();
  }

  /** Each line is checked by itself, because the two streams of a script have no common order. */
  private void type(String session) {
    for (String step : session.substring(2).split("(?m)^\\$ ", -1)) {
      String command = step.lines().findFirst().orElseThrow();
      boolean onlyReads = command.matches("trainyard (show|compare) .*");
      String printed = withoutIds(onlyReads ? call(command) : run("sh", "-ec", command + " 2>&1"));
      step.lines().skip(1).forEach(line -> assertHasForm(printed, withoutIds(line)));
    }
  }

  private static String withoutIds(String text) {
    return text.replaceAll("\\b[0-9a-f]{16}\\b", "ID");
  }

  /** Sentences also name options, which no step uses. */
  @Test
  void everyNamedOptionExists() {
    String help = call("trainyard train --help") + call("trainyard predict --help");

    for (Guide guide : Guide.values()) {
      assertThat(guide.find("[` ](--?[a-z][a-z-]*)"))
          .as(guide.name())
          .isNotEmpty()
          .allSatisfy(option -> assertThat(help).containsPattern(" " + option + "[=\\[, ]"));
    }
  }

  private void prepare(Guide guide) throws IOException {
    if (ENCODERS.containsKey(guide)) {
      RealWeights.assume(cluster, ENCODERS.get(guide));
    }
    new GuideInputs(folder).write(guide);
  }

  private void assertExported(Guide guide) {
    String file = guide.find("\\| `trainyard .* -o (\\S+)` \\|").findFirst().orElseThrow();
    assertThat(folder.resolve(file)).isNotEmptyFile();
  }

  /** The shown lines are printed in their order, but perhaps with other figures and classes. */
  private static void assertHasForm(String printed, String shown) {
    List<String> parts =
        Arrays.stream(shown.split("[\n…]", -1))
            .map(GuidesIT::form)
            .filter(part -> !part.isEmpty())
            .toList();
    if (!parts.isEmpty()) {
      assertThat(form(printed)).as(printed).containsSubsequence(parts);
    }
  }

  private static String form(String text) {
    return text.replaceAll("\\d+(?:[.,]\\d+)*", "0")
        .replaceAll(NAME + "(?:, " + NAME + ")*", "NAME")
        // A terminal without Unicode gets this as R2.
        .replace("R²", "R0")
        // The verdict of a detector words its count of false positives.
        .replaceAll("(?:no|0) false positives?", "0 false positives")
        // Without any box, it has no precision.
        .replace(", and the precision is 0 %", "")
        .replaceAll("\\s+", " ")
        .strip();
  }

  private String run(String... command) {
    Map<String, String> environment =
        Map.of(
            "TRAINYARD_HOME",
            cluster.home().toString(),
            "NO_COLOR",
            "1",
            "PATH",
            Path.of("target/trainyard/bin").toAbsolutePath() + ":" + System.getenv("PATH"),
            "PYTHONPATH",
            Path.of("../../worker-node/client-python/src").toAbsolutePath().toString());
    ShellCommand.Result result = ShellCommand.run(folder, environment, List.of(command));
    assertThat(result.exitCode())
        .as("%s: %s%s", List.of(command), result.out(), result.err())
        .isZero();
    return result.out();
  }
}
