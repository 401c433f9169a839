package io.trainyard.desktop.theme;

import atlantafx.base.theme.PrimerDark;
import atlantafx.base.theme.PrimerLight;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.application.Application;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.text.Font;

/** Loads fonts and applies themes to scenes. Use it on the JavaFX thread. */
public final class StyleSheets {
  private static final String FOLDER = "/io/trainyard/desktop/theme/";
  private static final List<String> FONTS =
      List.of(
          "Inter-Regular.ttf",
          "Inter-Medium.ttf",
          "Inter-SemiBold.ttf",
          "Inter-Bold.ttf",
          "JetBrainsMono-Regular.ttf");

  private StyleSheets() {}

  /** Loads our fonts. Call it once, before the first scene. */
  public static void loadFonts() {
    for (String file : FONTS) {
      try (InputStream font = StyleSheets.class.getResourceAsStream(FOLDER + "fonts/" + file)) {
        Objects.requireNonNull(
            Font.loadFont(Objects.requireNonNull(font, file), 13), "unreadable font " + file);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  public static void apply(Scene scene, Theme theme) {
    applyToControls(theme);
    scene.getStylesheets().setAll(sheets(theme));
  }

  /**
   * Sets the basic look of all controls. Call it before the first control is created, or JavaFX
   * first loads its own, large style sheet.
   */
  public static void applyToControls(Theme theme) {
    Application.setUserAgentStylesheet(
        theme == Theme.DARK
            ? new PrimerDark().getUserAgentStylesheet()
            : new PrimerLight().getUserAgentStylesheet());
  }

  /** The style sheets of a theme, for pop-up windows. */
  public static List<String> sheets(Theme theme) {
    return List.of(url(ThemePalette.sheet(theme)), url(FOLDER + "trainyard.css"));
  }

  /** Returns the URL of a style sheet by its path below io/trainyard/desktop. */
  public static String sheet(String path) {
    return url("/io/trainyard/desktop/" + path);
  }

  public static void addTo(Parent node, String... paths) {
    Stream.of(paths).map(StyleSheets::sheet).forEach(node.getStylesheets()::add);
  }

  private static String url(String resource) {
    return Objects.requireNonNull(StyleSheets.class.getResource(resource), resource)
        .toExternalForm();
  }
}
