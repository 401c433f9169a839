package io.trainyard.node.report;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.score.AssessedItem;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

record ItemCards(List<AssessedItem> items) {
  private static final String NO_TAGS = "no tags";

  /** The most sound in one list of items, which is nine clips of 5 s. A report has two lists. */
  private static final int MAX_SOUND_CHARACTERS = 2_000_000;

  /**
   * @param playable whether the report contains the sound of its clip, if it has one
   */
  record Card(AssessedItem item, ShownItem shown, boolean playable) {
    String actual() {
      return item.actual().isEmpty() ? NO_TAGS : item.actual();
    }

    String predicted() {
      return item.predicted().isEmpty() ? NO_TAGS : item.predicted();
    }

    @Nullable String probability() {
      Double probability = item.probability();
      return probability == null ? null : Words.percent(probability, 1);
    }

    List<ShownItem> similar() {
      return item.similar().stream()
          .map(ShownItem::new)
          .filter(item -> item.png() != null)
          .toList();
    }

    boolean hasSimilar() {
      return !similar().isEmpty();
    }
  }

  List<Card> cards() {
    List<Card> cards = new ArrayList<>();
    long sound = 0;
    for (AssessedItem item : items) {
      ShownItem shown = new ShownItem(item.place());
      ShownClip clip = shown.clip();
      sound += clip == null ? 0 : clip.wav().length();
      cards.add(new Card(item, shown, sound <= MAX_SOUND_CHARACTERS));
    }
    return cards;
  }

  boolean hasMuteClips() {
    return !cards().stream().allMatch(Card::playable);
  }

  boolean hasPictures() {
    return cards().stream()
        .anyMatch(card -> card.shown().png() != null || card.shown().clip() != null);
  }

  boolean hasProbabilities() {
    return items.get(0).probability() != null;
  }
}
