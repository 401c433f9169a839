package io.trainyard.node.script;

import io.trainyard.store.table.MediaTable;
import io.trainyard.store.table.StoredMedia;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The media of one run, in the order of their arrival. */
public final class InMemoryMedia implements MediaTable {
  private final Map<List<Long>, StoredMedia> items = new LinkedHashMap<>();

  public List<StoredMedia> all() {
    return List.copyOf(items.values());
  }

  @Override
  public void append(String runId, List<StoredMedia> media) {
    media.forEach(one -> items.put(List.of(one.batch(), (long) one.place()), one));
  }

  @Override
  public List<Entry> entries(String runId) {
    return all().stream()
        .map(it ->
            new Entry(it.item().name(), it.item().step(), it.batch(), it.item().kind(), it.bytes()))
        .toList();
  }

  @Override
  public List<StoredMedia> atStep(String runId, String name, long step) {
    return all().stream()
        .filter(it -> it.item().name().equals(name) && it.item().step() == step)
        .toList();
  }

  /** The first page has all. */
  @Override
  public List<StoredMedia> after(String runId, String name, long step, long batch, int place) {
    return name.isEmpty() ? all() : List.of();
  }

  @Override
  public void remove(String runId) {
    items.clear();
  }
}
