package io.trainyard.desktop.shared.change;

import io.trainyard.client.DatasetsClient;
import io.trainyard.contract.dataset.ItemFilter;
import io.trainyard.contract.dataset.ItemList;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.task.BackgroundTask;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Loads the items that come into view, and keeps only the latest. Use it on the JavaFX thread. */
final class PagedItems implements ItemSource {
  static final int PAGE = 24;

  /** These pages hold more items than the largest screen shows. */
  private static final int HELD_PAGES = 12;

  private final DatasetChanges changes;
  private final ItemFilter filter;
  private final List<String> classes;
  private final String dataset;
  private final int size;
  private final Runnable arrived;
  private final Consumer<Exception> failed;
  private final Map<Integer, List<ListedItem>> pages = new LinkedHashMap<>(HELD_PAGES, 1, true);
  private boolean loading;

  /**
   * Begins with the first page.
   *
   * @param arrived must ask again for the items that are in view: one page is loaded at a time, so
   *     that those which were only scrolled past are never loaded
   */
  PagedItems(
      DatasetChanges changes,
      ItemFilter filter,
      List<String> classes,
      ItemList first,
      Runnable arrived,
      Consumer<Exception> failed) {
    this.changes = changes;
    this.filter = filter;
    this.classes = classes;
    this.dataset = first.dataset();
    this.size = first.total();
    this.arrived = arrived;
    this.failed = failed;
    pages.put(0, listed(first));
  }

  /** Loads the page with which to create the items. Blocks. */
  static ItemList firstPage(PageContext context, String dataset, ItemFilter filter) {
    return context.client().datasets().listItems(dataset, filter, 0, PAGE);
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public Optional<ListedItem> at(int index) {
    List<ListedItem> page = pages.get(index / PAGE);
    if (page == null && !loading) {
      load(index / PAGE);
    }
    return Optional.ofNullable(page).map(items -> items.get(index % PAGE));
  }

  @Override
  public boolean answered() {
    return filter.model() != null;
  }

  /** Goes on after a failure. */
  void resume() {
    loading = false;
    arrived.run();
  }

  private void load(int number) {
    loading = true;
    changes
        .context()
        .start(
            BackgroundTask.unlisted(
                    dataset,
                    progress -> listed(datasets().listItems(dataset, filter, number * PAGE, PAGE)))
                .onSuccess(page -> {
                  loading = false;
                  pages.put(number, page);
                  if (pages.size() > HELD_PAGES) {
                    pages.remove(pages.keySet().iterator().next());
                  }
                  arrived.run();
                })
                .onFailure(failed));
  }

  @Override
  public void review(BitSet chosen, Consumer<List<Review>> then) {
    if (chosen.stream().allMatch(at -> pages.containsKey(at / PAGE))) {
      ItemSource.super.review(chosen, then);
    } else {
      PageContext context = changes.context();
      context.run(
          context.texts().get("change.items.loading"),
          progress -> fetch(chosen),
          changes.selection().guardAnswer(then));
    }
  }

  /** Loads the chosen items with one request for each range. Blocks. */
  private List<Review> fetch(BitSet chosen) {
    List<Review> all = new ArrayList<>();
    for (int from = chosen.nextSetBit(0);
        from >= 0;
        from = chosen.nextSetBit(chosen.nextClearBit(from))) {
      listed(datasets().listLabels(dataset, filter, from, chosen.nextClearBit(from) - from))
          .forEach(listed -> all.add(listed.review()));
    }
    return all;
  }

  private List<ListedItem> listed(ItemList page) {
    return page.items().stream()
        .map(item -> ListedItem.of(changes, item, filter.model(), classes))
        .toList();
  }

  private DatasetsClient datasets() {
    return changes.context().client().datasets();
  }
}
