package io.trainyard.desktop.page.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import javafx.geometry.Rectangle2D;
import org.junit.jupiter.api.Test;

class ChartPlacesTest {
  @Test
  void putsSmallSectionsIntoOneRow() {
    var sections =
        new TreeMap<>(Map.of("train", List.of("train/a"), "val", List.of("val/a", "val/b")));

    ChartPlaces places = ChartPlaces.of(sections, Set.of(), 1_100, 580);

    assertThat(places.charts().values())
        .hasSize(3)
        .extracting(Rectangle2D::getMinY)
        .containsOnly(26.0);
  }

  @Test
  void givesEachUnfoldedChartAPlaceOfItsOwnWithinTheWidth() {
    Random random = new Random(7);
    for (int round = 0; round < 200; round++) {
      Map<String, List<String>> sections = new TreeMap<>();
      for (String section : List.of("a", "b", "c", "d")) {
        sections.put(
            section,
            IntStream.rangeClosed(0, random.nextInt(7)).mapToObj(i -> section + i).toList());
      }
      double width = 400 + random.nextInt(1_600);

      ChartPlaces places = ChartPlaces.of(sections, Set.of("b"), width, 580);

      assertThat(places.charts()).containsKeys("a0", "c0", "d0").doesNotContainKey("b0");
      List<Rectangle2D> all = new ArrayList<>(places.charts().values());
      all.addAll(places.headings().values());
      for (Rectangle2D place : all) {
        assertThat(place.getMaxX()).isLessThanOrEqualTo(width);
        assertThat(place.getMaxY()).isLessThanOrEqualTo(places.height());
        assertThat(all.stream().filter(place::intersects).count()).isOne();
      }
    }
  }
}
