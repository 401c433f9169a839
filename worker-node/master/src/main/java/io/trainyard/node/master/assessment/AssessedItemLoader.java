package io.trainyard.node.master.assessment;

import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.AssessedItem.Place;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ItemPage;
import io.trainyard.data.item.Split;
import io.trainyard.node.lookup.NotFound;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Looks up the items at the positions that one assessment names. Not thread-safe. */
public final class AssessedItemLoader {

  private static final int SIMILAR_PICTURE_SIDE = 96;

  /** Small objects must stay visible. */
  private static final int BOXED_PICTURE_SIDE = 384;

  /** An imported model file can name any number of similar items. */
  private static final int MAX_SIMILAR_ITEMS = 3;

  @FunctionalInterface
  public interface Items {
    /** In the order of the positions. Throws DATASET_NOT_FOUND. */
    SampleList at(String dataset, Split split, List<Long> positions, int pictureSide);
  }

  private final Items items;
  private final String dataset;
  private List<String> columns = List.of();

  AssessedItemLoader(Items items, String dataset) {
    this.items = items;
    this.dataset = dataset;
  }

  /** Keeps a page of each list. Its places have no items if the dataset has been removed. */
  Assessment page(Assessment all, int limit, int offset) {
    List<AssessedItem> worst = all.mistakes().items().stream().skip(offset).limit(limit).toList();
    List<AssessedItem> doubtful =
        all.doubtfulLabels().items().stream().skip(offset).limit(limit).toList();
    List<AssessedItem> both = Stream.concat(worst.stream(), doubtful.stream()).toList();
    boolean hasBoxes = both.stream().anyMatch(item -> item.boxes() != null);
    Map<Place, Place> large =
        load(
            both.stream().map(AssessedItem::place),
            hasBoxes ? BOXED_PICTURE_SIDE : SampleList.ASKED_PICTURE_SIDE);
    Map<Place, Place> small =
        load(both.stream().flatMap(AssessedItemLoader::mostSimilar), SIMILAR_PICTURE_SIDE);
    UnaryOperator<AssessedItem> filled =
        item ->
            new AssessedItem(
                large.getOrDefault(item.place(), item.place()),
                item.actual(),
                item.predicted(),
                item.probability(),
                mostSimilar(item).map(place -> small.getOrDefault(place, place)).toList(),
                item.boxes());
    return all.withItems(
        new ItemPage(all.mistakes().total(), worst.stream().map(filled).toList()),
        new ItemPage(all.doubtfulLabels().total(), doubtful.stream().map(filled).toList()),
        columns);
  }

  List<Place> filled(List<Place> places) {
    return filled(places, SampleList.ASKED_PICTURE_SIDE);
  }

  /** Returns small versions of the first of these pictures. */
  List<Place> similar(List<Place> places) {
    return filled(places.stream().limit(MAX_SIMILAR_ITEMS).toList(), SIMILAR_PICTURE_SIDE);
  }

  private List<Place> filled(List<Place> places, int pictureSide) {
    Map<Place, Place> found = load(places.stream(), pictureSide);
    return places.stream().map(place -> found.getOrDefault(place, place)).toList();
  }

  private static Stream<Place> mostSimilar(AssessedItem item) {
    return item.similar().stream().limit(MAX_SIMILAR_ITEMS);
  }

  private Map<Place, Place> load(Stream<Place> places, int pictureSide) {
    List<Place> distinct = places.distinct().toList();
    Map<Place, Place> filled = new HashMap<>();
    for (Split split : Split.values()) {
      List<Place> ofSplit =
          distinct.stream().filter(place -> place.split().equalsIgnoreCase(split.name())).toList();
      List<ItemSample> samples = samples(split, ofSplit, pictureSide);
      for (int i = 0; i < samples.size(); i++) {
        Place place = ofSplit.get(i);
        filled.put(place, new Place(place.split(), place.index(), samples.get(i)));
      }
    }
    return filled;
  }

  private List<ItemSample> samples(Split split, List<Place> places, int pictureSide) {
    if (places.isEmpty()) {
      return List.of();
    }
    List<Long> positions = places.stream().map(Place::index).toList();
    Optional<SampleList> found =
        NotFound.asEmpty(
            ErrorCode.DATASET_NOT_FOUND, () -> items.at(dataset, split, positions, pictureSide));
    found.ifPresent(list -> columns = list.columns());
    return found.map(SampleList::samples).orElse(List.of());
  }
}
