package io.trainyard.node.script;

import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptMedia;
import io.trainyard.store.table.MediaTable;
import io.trainyard.store.table.StoredMedia;
import io.trainyard.system.script.Pictures;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Keeps the pictures, texts and histograms of one run within the limits. Not thread-safe. */
public final class MediaFilter {
  /** How many items each name has at each step. */
  private final Map<String, Map<Long, Integer>> counts = new HashMap<>();

  private int items;
  private long bytes;

  public MediaFilter(List<MediaTable.Entry> stored) {
    stored.forEach(entry -> count(entry.name(), entry.step(), entry.bytes()));
  }

  /** Returns the item as it is to be stored, or else says why it is left out. */
  public Optional<StoredMedia> admit(StoredMedia sent, Consumer<String> notices) {
    StoredMedia media = sent.shortened();
    ScriptMedia item = media.item();
    Optional<String> objection = fault(item).or(() -> excess(item, media.bytes()));
    objection.ifPresentOrElse(notices, () -> count(item.name(), item.step(), media.bytes()));
    return objection.isPresent() ? Optional.empty() : Optional.of(media);
  }

  private static Optional<String> fault(ScriptMedia item) {
    if (!ScriptLimits.isName(item.name())) {
      return Optional.of(ScriptLimits.nameNotice("picture, text or histogram", item.name()));
    }
    return switch (item) {
      case ScriptMedia.Picture picture when !Pictures.fits(picture.data()) ->
          Optional.of(
              String.format(
                  Locale.ROOT,
                  "A picture of \"%s\" is left out: it must be a PNG, JPEG or GIF file of at most %,d"
                      + " bytes, with at most %,d pixels on each side and %,d in all frames.",
                  item.name(),
                  ScriptLimits.MAX_PICTURE_BYTES,
                  ScriptLimits.MAX_PICTURE_SIDE,
                  ScriptLimits.MAX_ANIMATION_PIXELS));
      case ScriptMedia.Histogram bins
          when !Stream.concat(bins.edges().stream(), bins.counts().stream())
              .allMatch(Double::isFinite) ->
          Optional.of(
              String.format(
                  Locale.ROOT,
                  "A histogram of \"%s\" is left out: it has NaN or infinity.",
                  item.name()));
      default -> Optional.empty();
    };
  }

  private Optional<String> excess(ScriptMedia item, int size) {
    if (items >= ScriptLimits.MAX_MEDIA || bytes + size > ScriptLimits.MAX_MEDIA_BYTES) {
      return Optional.of(
          String.format(
              Locale.ROOT,
              "A run can have %,d pictures, texts and histograms with %d MB in all, so further ones"
                  + " are left out.",
              ScriptLimits.MAX_MEDIA,
              ScriptLimits.MAX_MEDIA_BYTES / 1_000_000));
    }
    if (!counts.containsKey(item.name()) && counts.size() >= ScriptLimits.MAX_NAMES) {
      return Optional.of(
          String.format(
              Locale.ROOT,
              "A run can have %d names of pictures, texts and histograms, so further ones are left out.",
              ScriptLimits.MAX_NAMES));
    }
    int atStep = counts.getOrDefault(item.name(), Map.of()).getOrDefault(item.step(), 0);
    return atStep < ScriptLimits.MAX_MEDIA_PER_STEP
        ? Optional.empty()
        : Optional.of(
            String.format(
                Locale.ROOT,
                "\"%s\" can have %d pictures, texts or histograms at one step, so further ones are"
                    + " left out.",
                item.name(),
                ScriptLimits.MAX_MEDIA_PER_STEP));
  }

  private void count(String name, long step, int size) {
    counts.computeIfAbsent(name, _ -> new HashMap<>()).merge(step, 1, Integer::sum);
    items++;
    bytes += size;
  }
}
