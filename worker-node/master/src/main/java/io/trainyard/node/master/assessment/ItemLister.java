package io.trainyard.node.master.assessment;

import io.trainyard.contract.dataset.ItemFilter;
import io.trainyard.contract.dataset.ItemList;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.score.AssessedItem.Place;
import io.trainyard.node.dataset.ItemIndex;
import io.trainyard.node.dataset.stored.VersionChain;
import io.trainyard.node.run.Run;
import io.trainyard.node.service.Assessments;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.commons.io.function.IOFunction;
import org.jspecify.annotations.Nullable;

/**
 * Lists the items of one dataset page by page, with the answers of a model. It keeps what the last
 * filter has found, because users scroll through that. Blocking; thread-safe.
 */
final class ItemLister {
  private final String dataset;
  private final ItemIndex index;
  private final AssessedItemLoader.Items items;
  private @Nullable Run model;
  private HeldOutPredictions answers = HeldOutPredictions.NONE;
  private @Nullable ItemFilter filtered;
  private int[] found = {};

  ItemLister(String dataset, VersionChain stored, AssessedItemLoader.Items items) {
    this.dataset = dataset;
    this.index = new ItemIndex(stored);
    this.items = items;
  }

  String dataset() {
    return dataset;
  }

  /**
   * @param asked the model of the filter; null if it has none
   */
  synchronized ItemList page(
      ItemFilter filter,
      @Nullable Run asked,
      IOFunction<ItemIndex, HeldOutPredictions> reader,
      Assessments.Page page)
      throws IOException {
    if (!Objects.equals(asked, model)) {
      answers = reader.apply(index);
      model = asked;
      filtered = null;
    }
    if (!filter.equals(filtered)) {
      found = find(filter);
      filtered = filter;
    }
    int[] shown = Arrays.stream(found).skip(page.offset()).limit(page.limit()).toArray();
    return new ItemList(dataset, found.length, described(shown, page.brief()));
  }

  private int[] find(ItemFilter filter) throws IOException {
    if (filter.answer() != null) {
      index.requireClass("answer", filter.answer());
    }
    BitSet matching = index.find(filter.label(), filter.text());
    return (filter.answer() == null && filter.only() == null
            ? matching.stream()
            : answers.matching(filter).filter(matching::get))
        .toArray();
  }

  private List<ItemList.Item> described(int[] positions, boolean brief) {
    AssessedItemLoader loader = new AssessedItemLoader(items, dataset);
    List<Place> bare = Arrays.stream(positions).mapToObj(index::place).toList();
    List<Place> places = brief ? bare : loader.filled(bare);
    List<ItemList.Item> all = new ArrayList<>();
    for (int i = 0; i < positions.length; i++) {
      Place place = places.get(i);
      Optional<HeldOutPredictions.Answer> answer = answers.at(positions[i]);
      all.add(
          new ItemList.Item(
              place.split(),
              place.index(),
              place.item() != null
                  ? place.item()
                  : ItemSample.of(index.label(positions[i]), null, null),
              answer.map(HeldOutPredictions.Answer::text).orElse(null),
              answer.map(HeldOutPredictions.Answer::probability).orElse(null),
              answer.filter(HeldOutPredictions.Answer::doubtful).isPresent(),
              answer
                  .filter(any -> !brief)
                  .map(stored -> loader.similar(stored.similar()))
                  .orElse(List.of())));
    }
    return all;
  }
}
