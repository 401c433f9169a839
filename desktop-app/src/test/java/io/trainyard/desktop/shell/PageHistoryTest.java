package io.trainyard.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.shell.PageHistory.Visit;
import java.util.List;
import org.junit.jupiter.api.Test;

class PageHistoryTest {
  private static final Visit COMPARE = new Visit(PageName.COMPARE, null);
  private static final Visit MODELS = new Visit(PageName.MODELS, null);
  private static final Visit RUN = new Visit(PageName.MODELS, "a");
  private static final Visit SEARCH = new Visit(PageName.SEARCH, "s");

  private final PageHistory history = new PageHistory();

  @Test
  void goesBackThroughThePagesAndStopsAtTheFirst() {
    List.of(MODELS, COMPARE, COMPARE, SEARCH, RUN).forEach(history::add);

    assertThat(history.back(id -> true)).contains(SEARCH);
    assertThat(history.offersBack()).isTrue();
    assertThat(history.back(id -> true)).contains(COMPARE);
    history.add(COMPARE);
    assertThat(history.back(id -> true)).contains(MODELS);
    assertThat(history.back(id -> true)).isEmpty();
    assertThat(history.offersBack()).isFalse();
  }

  @Test
  void skipsARemovedRunAndTheVisiblePage() {
    List.of(COMPARE, MODELS, RUN, MODELS).forEach(history::add);

    assertThat(history.back(id -> false)).contains(COMPARE);
  }
}
