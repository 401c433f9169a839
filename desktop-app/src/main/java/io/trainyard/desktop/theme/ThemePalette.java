package io.trainyard.desktop.theme;

import io.trainyard.system.file.Resources;
import java.util.Collection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javafx.scene.paint.Color;

/**
 * The colours of a theme for charts and canvases, which style sheets do not reach. They come from
 * the variables {@code -ty-NAME} in the theme's style sheet. Immutable.
 */
public final class ThemePalette {
  private static final Map<Theme, ThemePalette> READ = new ConcurrentHashMap<>();
  private static final Pattern VARIABLE =
      Pattern.compile("-ty-([a-z0-9-]+):\\s*(#[0-9a-fA-F]{6,8})\\s*;");

  /** The number of different series colours. */
  public static final int SERIES = 10;

  private static final double SHADE = 0.3;
  private static final double HUE_STEP = 18;

  private final Map<String, Color> colours;

  private ThemePalette(Map<String, Color> colours) {
    this.colours = Map.copyOf(colours);
  }

  public static ThemePalette of(Theme theme) {
    return READ.computeIfAbsent(theme, ThemePalette::read);
  }

  /**
   * Returns a colour by its name in the style sheet without {@code -ty-}, such as card, text or
   * danger.
   */
  public Color colour(String name) {
    return Objects.requireNonNull(colours.get(name), name);
  }

  /** The colour of the n-th run or curve, from 0; after ten come other shades of them. */
  public Color series(int index) {
    Color base = colour("series-" + (Math.floorMod(index, SERIES) + 1));
    int round = index / SERIES;
    // Towards the colour of text or of cards, so that each shade stays visible in both themes.
    Color shade = base.interpolate(colour(round % 2 == 0 ? "text" : "card"), SHADE);
    return round <= 0 ? base : shade.deriveColor(HUE_STEP * Math.ceilDiv(round, 2), 1, 1, 1);
  }

  static String sheet(Theme theme) {
    return "/io/trainyard/desktop/theme/" + theme.name().toLowerCase(Locale.ROOT) + ".css";
  }

  private static ThemePalette read(Theme theme) {
    Map<String, Color> colours = new HashMap<>();
    Matcher found = VARIABLE.matcher(Resources.text(ThemePalette.class, sheet(theme)));
    while (found.find()) {
      colours.put(found.group(1), Color.web(found.group(2)));
    }
    return new ThemePalette(colours);
  }

  /** The first index of a series that is not taken. */
  public static int firstFree(Collection<Integer> taken) {
    return IntStream.rangeClosed(0, taken.size())
        .filter(colour -> !taken.contains(colour))
        .min()
        .orElseThrow();
  }
}
