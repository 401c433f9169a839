package io.trainyard.engine.encoder;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;

/** A Python script that answers each line of JSON with one. */
final class ReferenceScript implements AutoCloseable {
  private final Process process;
  private final BufferedReader answers;

  ReferenceScript(String python, Path script) throws IOException {
    ProcessBuilder command = new ProcessBuilder(python, script.toString());
    command.environment().putAll(Map.of("HF_HUB_OFFLINE", "1", "TOKENIZERS_PARALLELISM", "false"));
    process = command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    answers = process.inputReader(UTF_8);
  }

  JsonNode ask(Object request) throws IOException {
    OutputStream requests = process.getOutputStream();
    requests.write(Json.bytes(request));
    requests.write('\n');
    requests.flush();
    String answer = answers.readLine();
    assertThat(answer).as("the script has ended; the build's output has its errors").isNotNull();
    return Json.tree(answer.getBytes(UTF_8));
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
