package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The data folder of one mode as a release has left it, and what that release answered. It has the
 * files of SQLite, or of Kafka and Cassandra, but no logs, configuration or passwords.
 */
record RecordedHome(String version, Mode mode) {
  private static final Path ALL = Path.of("src/test/resources/recorded-homes").toAbsolutePath();

  static List<RecordedHome> all() throws IOException {
    try (Stream<Path> folders = Files.list(ALL)) {
      return folders
          .map(folder -> folder.getFileName().toString())
          .sorted()
          .flatMap(version -> Mode.tested().stream().map(mode -> new RecordedHome(version, mode)))
          .toList();
    }
  }

  /** Nothing may run in the home. Fails if the recording exists, because it never changes. */
  void write(Path dataFolder, List<RecordedAnswer> answers) throws IOException {
    assertThat(file(".tar.gz")).doesNotExist();
    Files.createDirectories(ALL.resolve(version));
    Files.write(file(".jsonl"), answers.stream().map(Json::text).toList());
    List<String> parts =
        Stream.of("fingerprint", "kafka-cluster-id", "data")
            .map(part -> dataFolder.getFileName() + "/" + part)
            .toList();
    tar(dataFolder.resolve(".."), "-czf", parts);
  }

  void unpackInto(Path home) {
    tar(home, "-xzf", List.of());
  }

  List<RecordedAnswer> answers() throws IOException {
    return RecordedAnswer.readAll(file(".jsonl"));
  }

  private void tar(Path home, String flags, List<String> parts) {
    List<String> command = new ArrayList<>(List.of("tar", flags, file(".tar.gz").toString()));
    command.addAll(parts);
    ShellCommand.Result result = ShellCommand.run(home, Map.of(), command);
    assertThat(result.exitCode()).as(result.err()).isZero();
  }

  private Path file(String ending) {
    return ALL.resolve(version).resolve(mode.name().toLowerCase(Locale.ROOT) + ending);
  }
}
