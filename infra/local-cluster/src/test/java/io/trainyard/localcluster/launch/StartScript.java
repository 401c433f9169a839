package io.trainyard.localcluster.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs {@code bin/trainyard} with a shell command in place of Java.
 *
 * @param folder an empty folder for this Java
 */
record StartScript(Path folder, String javaCommand) {
  private static final Path SCRIPT = Path.of("../distribution/src/main/bin/trainyard");

  /** Returns the output; the environment has only the given variables, such as LANG=C. */
  String run(List<String> variables, String... arguments) throws IOException {
    Path java = Files.createDirectories(folder.resolve("bin")).resolve("java");
    Files.writeString(java, "#!/bin/sh\n" + javaCommand + "\n");
    assertThat(java.toFile().setExecutable(true)).isTrue();
    Files.writeString(folder.resolve("release"), "JAVA_VERSION=\"25.0.1\"\n");

    List<String> command =
        new ArrayList<>(List.of("env", "-i", "PATH=/usr/bin:/bin", "TRAINYARD_JAVA=" + java));
    command.addAll(variables);
    command.addAll(List.of("sh", SCRIPT.toString()));
    command.addAll(List.of(arguments));
    Process script =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    return new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
