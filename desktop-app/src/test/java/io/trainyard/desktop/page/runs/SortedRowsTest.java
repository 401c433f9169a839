package io.trainyard.desktop.page.runs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.collections.ListChangeListener;
import org.junit.jupiter.api.Test;

class SortedRowsTest {
  private static final int ROWS = 40;

  private final SortedRows<Integer> rows = new SortedRows<>();
  private final List<Integer> heard = new ArrayList<>();
  private int changes;

  @Test
  void listenersCanFollowRowsThatComeLeaveAndMove() {
    Random random = new Random(1);
    int[] values = new int[ROWS];
    Comparator<Integer> order =
        Comparator.<Integer>comparingInt(row -> values[row]).thenComparing(row -> row);
    rows.addListener(this::follow);

    for (int step = 0; step < 500; step++) {
      if (step % 5 == 0) {
        order = order.reversed();
        rows.sortBy(order);
      }
      values[random.nextInt(ROWS)] = random.nextInt(10);
      Set<Integer> wanted =
          random.ints(random.nextInt(2 * ROWS), 0, ROWS).boxed().collect(Collectors.toSet());
      rows.update(wanted, true);

      assertThat(rows).containsExactlyElementsOf(wanted.stream().sorted(order).toList());
      assertThat(heard).isEqualTo(rows);
    }
  }

  @Test
  void reportsNothingIfNoRowMoves() {
    rows.sortBy(Comparator.naturalOrder());
    rows.update(Set.of(1, 2, 3), false);
    rows.addListener((ListChangeListener<Integer>) change -> changes++);

    rows.update(Set.of(3, 2, 1), true);

    assertThat(changes).isZero();
  }

  /** Repeats a change on another list, from its description alone. */
  private void follow(ListChangeListener.Change<? extends Integer> change) {
    while (change.next()) {
      int from = change.getFrom();
      if (change.wasPermutated()) {
        List<Integer> before = List.copyOf(heard);
        for (int i = from; i < change.getTo(); i++) {
          heard.set(change.getPermutation(i), before.get(i));
        }
      } else {
        heard.subList(from, from + change.getRemovedSize()).clear();
        heard.addAll(from, change.getAddedSubList());
      }
    }
  }
}
