package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.codec.Json;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.imageio.ImageIO;
import org.jspecify.annotations.Nullable;

/**
 * A request and what a released version answered.
 *
 * @param body null for GET
 */
record RecordedAnswer(
    String path, @Nullable String contentType, @Nullable String body, JsonNode answer) {
  /**
   * They describe the cluster or the moment, or word what a code beside them says. An export has no
   * held-out answers, so no version keeps their id on import, nor the bytes that a version added.
   */
  private static final Set<String> MAY_DIFFER =
      Set.of("milliseconds", "loaded", "storedAt", "copies", "text", "answersId", "addedBytes");

  /** Other processors round differently. */
  private static final double TOLERANCE = 1e-4;

  /** Reads a file with one on each line. */
  static List<RecordedAnswer> readAll(Path file) throws IOException {
    List<RecordedAnswer> answers = new ArrayList<>();
    for (String line : Files.readAllLines(file)) {
      answers.add(Json.read(line.getBytes(StandardCharsets.UTF_8), RecordedAnswer.class));
    }
    return answers;
  }

  static RecordedAnswer get(TestCluster cluster, String path) {
    return ask(cluster, path, null, null);
  }

  static RecordedAnswer ask(
      TestCluster cluster, String path, @Nullable String contentType, @Nullable String body) {
    HttpRequest.Builder request = cluster.request(path);
    if (body != null) {
      request.header("Content-Type", contentType).POST(HttpRequest.BodyPublishers.ofString(body));
    }
    HttpResponse<String> answer = cluster.send(request);
    assertThat(answer.statusCode()).as("%s: %s", path, answer.body()).isEqualTo(200);
    return new RecordedAnswer(path, contentType, body, TestCluster.json(answer));
  }

  /** The present answer to the same request, with the same fields. */
  RecordedAnswer again(TestCluster cluster) {
    return ask(cluster, path, contentType, body)
        .only(answer.propertyStream().map(Map.Entry::getKey).toArray(String[]::new));
  }

  /** Keeps only these fields of the answer. */
  RecordedAnswer only(String... fields) {
    return new RecordedAnswer(
        path, contentType, body, answer.<ObjectNode>deepCopy().retain(fields));
  }

  /**
   * Asks again, and lists each value that is missing or different. New fields and further notes are
   * no difference.
   */
  List<String> differences(TestCluster cluster) {
    List<String> differences = new ArrayList<>();
    compare(path + " ", answer, ask(cluster, path, contentType, body).answer(), differences);
    return differences;
  }

  private static void compare(String at, JsonNode then, JsonNode now, List<String> differences) {
    if (then.isObject() && now.isObject()) {
      withTodaysNames(then)
          .propertyStream()
          .filter(field -> !MAY_DIFFER.contains(field.getKey()))
          .forEach(field ->
              compare(
                  at + "/" + field.getKey(),
                  field.getValue(),
                  now.path(field.getKey()),
                  differences));
    } else if (at.endsWith("/verdict") && then.asText().startsWith("With a threshold")) {
      // It now begins with how the model answers without one. The figures are compared in the
      // estimate.
      if (!now.asText().endsWith(then.asText().split(" Without it", -1)[0])) {
        differences.add(at + " was " + then + " and is " + now);
      }
    } else if (at.matches(".*/end/(logs|metrics)/offset")) {
      // The nodes' log lines and the metrics of other runs can share a partition with the run.
      if (now.asLong() < then.asLong()) {
        differences.add(at + " was " + then + " and is " + now);
      }
    } else if (at.endsWith("/end/eventId")) {
      // Its last two parts are those offsets.
      if (!now.asText().startsWith(then.asText().replaceFirst("[^.]*\\.[^.]*$", ""))) {
        differences.add(at + " was " + then + " and is " + now);
      }
    } else if (at.endsWith("/notes") && then.isArray() && now.size() > then.size()) {
      List<JsonNode> notes = now.valueStream().toList();
      then.valueStream()
          .filter(note -> !notes.contains(note))
          .forEach(note -> differences.add(at + " lost " + note));
    } else if (then.isArray() && now.isArray() && then.size() == now.size()) {
      for (int i = 0; i < then.size(); i++) {
        compare(at + "/" + i, then.get(i), now.get(i), differences);
      }
    } else if (!then.equals(now)
        && !(at.endsWith("/png") ? Arrays.equals(pixels(then), pixels(now)) : close(then, now))) {
      differences.add(at + " was " + then + " and is " + now);
    }
  }

  /** The changelog has the upgrade step for these fields. */
  private static JsonNode withTodaysNames(JsonNode recorded) {
    ObjectNode fields = recorded.deepCopy();
    Map.of("newerOptimizer", "optimizer", "newerSchedule", "schedule")
        .forEach((old, name) ->
            Optional.ofNullable(fields.remove(old)).ifPresent(value -> fields.set(name, value)));
    fields.remove(List.of("outputDropout", "scaledRounds"));
    if (fields.has("script") && fields.has("hyperparameters")) {
      // These were placeholders, with which a script posed as an MLP.
      fields.remove(List.of("model", "dataset", "hyperparameters", "steering"));
    }
    return fields;
  }

  /** Another JDK can compress the same picture differently. */
  private static int[] pixels(JsonNode png) {
    try {
      byte[] bytes = Base64.getDecoder().decode(png.asText());
      BufferedImage picture = ImageIO.read(new ByteArrayInputStream(bytes));
      return picture == null
          ? new int[0]
          : picture.getRGB(
              0, 0, picture.getWidth(), picture.getHeight(), null, 0, picture.getWidth());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean close(JsonNode then, JsonNode now) {
    return then.isFloatingPointNumber()
        && now.isNumber()
        && Math.abs(then.asDouble() - now.asDouble())
            <= TOLERANCE * Math.max(1, Math.abs(then.asDouble()));
  }
}
