package io.trainyard.window;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.layout.BackgroundFill;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import javafx.scene.text.Text;
import org.jspecify.annotations.Nullable;

/** Finds controls without a name and text with low contrast. Only for the JavaFX thread. */
final class AccessibilityCheck {
  private static final double MIN_CONTRAST = 4.5;
  private static final double MIN_CONTRAST_OF_LARGE_TEXT = 3;
  private static final double LARGE_TEXT_SIZE = 18.6;

  private AccessibilityCheck() {}

  /** This node and all visible nodes below it. */
  static List<Node> visible(Node root) {
    List<Node> found = new ArrayList<>();
    walk(root, found::add);
    return found;
  }

  private static void walk(Node node, Consumer<Node> visitor) {
    if (!node.isVisible()) {
      return;
    }
    visitor.accept(node);
    if (node instanceof Parent parent) {
      parent.getChildrenUnmodifiable().forEach(child -> walk(child, visitor));
    }
  }

  /** The controls that accept the keyboard focus, in the order of the page. */
  static List<Node> focusable(Node root) {
    return visible(root).stream()
        .filter(node -> node.isFocusTraversable() && !node.isDisabled())
        .toList();
  }

  /** The focusable controls that have no name for a screen reader. */
  static Set<String> nameless(Node root) {
    List<Node> all = visible(root);
    Set<String> found = new TreeSet<>();
    for (Node node : focusable(root)) {
      boolean labelled =
          all.stream()
              .anyMatch(other -> other instanceof Label l && Objects.equals(l.getLabelFor(), node));
      if (!labelled && !hasName(node)) {
        found.add(node.toString());
      }
    }
    return found;
  }

  private static boolean hasName(Node node) {
    String text = node instanceof Labeled labeled ? labeled.getText() : null;
    return hasText(node.getAccessibleText()) || hasText(text);
  }

  private static boolean hasText(@Nullable String text) {
    return text != null && !text.isBlank();
  }

  /** The texts whose contrast is below WCAG 2.1 AA, each with its contrast. */
  static Set<String> lowContrast(Node root) {
    // Nodes that were added since the last frame have no colours yet.
    root.applyCss();
    Set<String> found = new TreeSet<>();
    for (Node node : visible(root)) {
      if (node instanceof Text text
          && !text.getText().isBlank()
          && !text.isDisabled()
          && text.getFill() instanceof Color colour) {
        Color background = background(text);
        double ratio = contrast(over(colour, background), background);
        double required =
            text.getFont().getSize() >= LARGE_TEXT_SIZE ? MIN_CONTRAST_OF_LARGE_TEXT : MIN_CONTRAST;
        if (ratio < required) {
          found.add("%.2f %s %s on %s".formatted(ratio, text.getText(), colour, background));
        }
      }
    }
    return found;
  }

  /** The colour behind a node: the fills of its parents, up to the first opaque one. */
  private static Color background(Node node) {
    List<Color> layers = new ArrayList<>();
    for (Node at = node.getParent(); at != null; at = at.getParent()) {
      if (at instanceof Region region && region.getBackground() != null) {
        List<BackgroundFill> fills = region.getBackground().getFills();
        for (int i = fills.size() - 1; i >= 0; i--) {
          if (fills.get(i).getFill() instanceof Color colour && colour.getOpacity() > 0) {
            layers.add(colour);
            if (colour.isOpaque()) {
              return merged(layers);
            }
          }
        }
      }
    }
    layers.add(Color.WHITE);
    return merged(layers);
  }

  private static Color merged(List<Color> layers) {
    Color colour = layers.getLast();
    for (int i = layers.size() - 2; i >= 0; i--) {
      colour = over(layers.get(i), colour);
    }
    return colour;
  }

  private static Color over(Color colour, Color background) {
    return background.interpolate(
        Color.color(colour.getRed(), colour.getGreen(), colour.getBlue()), colour.getOpacity());
  }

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
}
