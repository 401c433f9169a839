package io.trainyard.contract.script;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.core.JacksonException;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.TrainyardException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PackedPointsTest {
  private static final List<String> NAMES = List.of("loss", "", "Güte/验证", "\ud83d", "a\0b");
  private static final List<Double> SPECIAL =
      List.of(0.0, -0.0, Double.NaN, Double.NEGATIVE_INFINITY, Double.MIN_VALUE, 0.1);

  private final Random random = new Random(1);

  private static ScriptData data(List<ScriptPoint> points) {
    return new ScriptData(points, null, null, null);
  }

  private static List<ScriptPoint> read(String json) throws IOException {
    return List.copyOf(Json.read(json.getBytes(UTF_8), ScriptData.class).points());
  }

  private static List<ScriptPoint> read(byte[] columns) throws IOException {
    return read("{\"points\":\"" + Base64.getEncoder().encodeToString(columns) + "\"}");
  }

  private List<ScriptPoint> anyPoints(int count) {
    List<ScriptPoint> points = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Map<String, Double> values = new LinkedHashMap<>();
      for (int left = random.nextInt(4); left > 0; left--) {
        values.put(
            NAMES.get(random.nextInt(NAMES.size())),
            random.nextBoolean()
                ? SPECIAL.get(random.nextInt(SPECIAL.size()))
                : Double.longBitsToDouble(random.nextLong()));
      }
      long step = random.nextLong() >>> random.nextInt(1, Long.SIZE);
      points.add(new ScriptPoint(step, random.nextLong() >> random.nextInt(Long.SIZE), values));
    }
    return points;
  }

  @Test
  void anyPointsComeBackExactlyAndInTheirOrder() throws IOException {
    for (int count = 0; count < 400; count += 7) {
      ScriptData sent = data(anyPoints(count));

      ScriptData back = Json.read(Json.compact(sent), ScriptData.class);

      assertThat(back).isEqualTo(sent);
      assertThat(Json.text(back)).isEqualTo(Json.text(sent));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 10})
  void evenNoiseTakesLessThanTenBytesForEachValue(int perPoint) {
    List<ScriptPoint> points = new ArrayList<>();
    for (int step = 0; step < 5_000 / perPoint; step++) {
      Map<String, Double> values = new LinkedHashMap<>();
      for (int i = 0; i < perPoint; i++) {
        values.put("metric" + i, random.nextDouble());
      }
      points.add(new ScriptPoint(step, 1_795_464_921_000L + step / 100, values));
    }

    assertThat(Json.compact(data(points)).length).isLessThan(5_000 * 10);
  }

  @Test
  void bothStoredFormsAreReadAndUsersGetTheArray() throws IOException {
    String array = "{\"points\":[{\"step\":3,\"at\":5,\"values\":{\"loss\":0.25}}]}";
    String packed = "{\"points\":\"eJxjYGBgZIAAZgZUwIrGZwQphClmYYEy6nPyi4thSuwvQOgL9gA/OARz\"}";

    assertThat(read(array)).containsExactly(new ScriptPoint(3, 5, Map.of("loss", 0.25)));
    assertThat(Json.text(Json.read(packed.getBytes(UTF_8), ScriptData.class))).isEqualTo(array);
  }

  @Test
  void pointsThatWouldUnpackToTooMuchAreNeitherPackedNorRead() {
    List<ScriptPoint> many =
        Collections.nCopies(5_000, new ScriptPoint(0, 0, Map.of("x".repeat(250), 1.0)));

    assertThat(PackedPoints.of(many)).isNotInstanceOf(PackedPoints.class);
    assertThatThrownBy(() -> read(PointColumns.write(many))).hasMessageContaining("too many");
  }

  @Test
  void damagedColumnsAreRefusedOrGiveValidPoints() throws IOException {
    byte[] intact =
        new InflaterInputStream(new ByteArrayInputStream(PointColumns.write(anyPoints(5))))
            .readAllBytes();
    List<Throwable> refusals = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      byte[] damaged = intact.clone();
      damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
      ByteArrayOutputStream columns = new ByteArrayOutputStream();
      try (var out = new DeflaterOutputStream(columns)) {
        out.write(damaged);
      }
      refusals.add(catchThrowable(() -> read(columns.toByteArray())));
    }

    assertThat(refusals)
        .filteredOn(refusal -> refusal != null)
        .isNotEmpty()
        .hasOnlyElementsOfTypes(JacksonException.class, TrainyardException.class);
  }
}
