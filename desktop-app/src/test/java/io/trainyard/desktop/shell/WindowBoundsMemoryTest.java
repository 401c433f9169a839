package io.trainyard.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.desktop.preferences.WindowBounds;
import java.util.List;
import javafx.geometry.Rectangle2D;
import org.junit.jupiter.api.Test;

class WindowBoundsMemoryTest {
  private static final List<Rectangle2D> ONE = List.of(new Rectangle2D(0, 0, 1920, 1080));

  @Test
  void aWindowOnAMissingScreenIsNotReachable() {
    WindowBounds second = new WindowBounds(2100, 100, 1280, 800, false);

    assertThat(WindowBoundsMemory.isReachable(second, ONE)).isFalse();
    assertThat(
            WindowBoundsMemory.isReachable(
                second, List.of(ONE.get(0), new Rectangle2D(1920, 0, 1920, 1080))))
        .isTrue();
  }

  @Test
  void aWindowWithAHiddenTitleBarIsNotReachable() {
    assertThat(WindowBoundsMemory.isReachable(new WindowBounds(100, -400, 1280, 800, false), ONE))
        .isFalse();
    assertThat(WindowBoundsMemory.isReachable(new WindowBounds(100, 100, 1280, 800, false), ONE))
        .isTrue();
  }

  @Test
  void aWindowIsNotLargerThanTheScreen() {
    // A scale of 2 halves the size of a screen.
    List<Rectangle2D> scaled = List.of(new Rectangle2D(0, 0, 960, 540));

    assertThat(WindowBoundsMemory.fitInto(new WindowBounds(0, 0, 1280, 500, false), scaled))
        .isEqualTo(new WindowBounds(0, 0, 960, 500, false));
  }
}
