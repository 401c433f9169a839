package io.trainyard.desktop.theme;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.paint.Color;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ThemePaletteTest {
  private static final Path RESOURCES = Path.of("src/main/resources/io/trainyard/desktop");
  private static final Pattern USED = Pattern.compile("-ty-([a-z0-9-]+)");
  private static final double READABLE = 4.5;

  @ParameterizedTest
  @EnumSource
  void everyColourVariableIsDefined(Theme theme) throws IOException {
    ThemePalette palette = ThemePalette.of(theme);
    for (String name : used()) {
      assertThat(palette.colour(name)).as(name).isNotNull();
    }
  }

  @ParameterizedTest
  @EnumSource
  void textHasEnoughContrast(Theme theme) {
    ThemePalette palette = ThemePalette.of(theme);
    for (String ground : new String[] {"ground", "card", "side"}) {
      assertReadable(palette, "text", ground);
      assertReadable(palette, "muted", ground);
      assertReadable(palette, "faint", ground);
    }
    for (String tone : new String[] {"success", "warning", "danger", "neutral"}) {
      assertReadable(palette, tone, tone + "-soft");
    }
    assertReadable(palette, "on-accent", "accent");
  }

  @Test
  void eachOfFiftyRunsHasItsOwnColour() {
    assertThat(IntStream.range(0, 50).mapToObj(ThemePalette.of(Theme.DARK)::series))
        .doesNotHaveDuplicates();
  }

  private static void assertReadable(ThemePalette palette, String text, String ground) {
    double contrast = contrast(palette.colour(text), palette.colour(ground));
    assertThat(contrast).as(text + " on " + ground).isGreaterThanOrEqualTo(READABLE);
  }

  /** WCAG 2.1, contrast ratio. */
  private static double contrast(Color one, Color other) {
    double a = luminance(one) + 0.05;
    double b = luminance(other) + 0.05;
    return Math.max(a, b) / Math.min(a, b);
  }

  private static double luminance(Color colour) {
    return 0.2126 * linear(colour.getRed())
        + 0.7152 * linear(colour.getGreen())
        + 0.0722 * linear(colour.getBlue());
  }

  private static double linear(double part) {
    return part <= 0.04045 ? part / 12.92 : Math.pow((part + 0.055) / 1.055, 2.4);
  }

  private static Set<String> used() throws IOException {
    Set<String> names = new TreeSet<>();
    try (Stream<Path> files = Files.walk(RESOURCES)) {
      for (Path file : files.filter(f -> f.toString().endsWith(".css")).toList()) {
        Matcher matcher = USED.matcher(Files.readString(file));
        while (matcher.find()) {
          names.add(matcher.group(1));
        }
      }
    }
    return names;
  }
}
