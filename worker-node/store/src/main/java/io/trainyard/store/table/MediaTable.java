package io.trainyard.store.table;

import io.trainyard.contract.script.ScriptMedia;
import java.util.List;
import java.util.function.Consumer;

/**
 * The pictures, texts and histograms of runs, sorted by their key: name, step, batch and place.
 * Storing one again changes nothing. Blocking; thread-safe; failures are TrainyardExceptions.
 */
public interface MediaTable {
  /** So many of the largest items fit into memory, and into one request. */
  int PAGE = 20;

  /** An item without its content. */
  record Entry(String name, long step, long batch, ScriptMedia.Kind kind, int bytes) {}

  void append(String runId, List<StoredMedia> media);

  /** Reads no content. */
  List<Entry> entries(String runId);

  List<StoredMedia> atStep(String runId, String name, long step);

  /** Returns the next {@link #PAGE} of items after a key. */
  List<StoredMedia> after(String runId, String name, long step, long batch, int place);

  /** Passes on all items, with one page in memory. */
  default void forEachPage(String runId, Consumer<List<StoredMedia>> action) {
    List<StoredMedia> page = after(runId, "", 0, 0, 0);
    while (!page.isEmpty()) {
      action.accept(page);
      StoredMedia last = page.getLast();
      page = after(runId, last.item().name(), last.item().step(), last.batch(), last.place());
    }
  }

  void remove(String runId);
}
