package io.trainyard.data.picture.table;

import io.trainyard.contract.dataset.PictureColumns;
import io.trainyard.data.picture.file.RgbPixels;
import io.trainyard.data.picture.file.UnreadablePictureException;
import io.trainyard.data.table.cell.WordIndex;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds and reads the pixels of new rows for a model of pictures.
 *
 * @param trained null unless the model was trained on a table
 * @param itemPixels how many pixels its items have
 */
public record TrainedPixels(@Nullable PictureColumns trained, int itemPixels) {
  public record Filled(RgbPixels picture, int gaps) {}

  /**
   * Prefers all the columns of the training, then pixels in another form, then some of these
   * columns.
   *
   * @param found what the form of the table suggests
   */
  public Optional<PixelCells> among(List<String> names, Optional<PixelCells> found) {
    Optional<PixelCells> learned = learned(names);
    Optional<PixelCells> fitting =
        found.filter(cells ->
            cells.size() == itemPixels
                || cells.clue() == PixelCells.Clue.PIXELS
                || hasLearnedSize(cells));
    return learned
        .filter(cells -> !cells.positions().contains(-1) && (!cells.isOneCell() || found.isEmpty()))
        .or(() -> fitting)
        // Columns without names are not those of the training just because they have their numbers.
        .or(() -> learned.filter(cells -> cells.clue() != PixelCells.Clue.NOTHING));
  }

  private boolean hasLearnedSize(PixelCells cells) {
    return trained != null && cells.rows() == trained.rows();
  }

  private Optional<PixelCells> learned(List<String> names) {
    if (trained == null || trained.rows() == 0) {
      return Optional.empty();
    }
    WordIndex given = WordIndex.of(names);
    List<Integer> positions = trained.pictures().stream().map(given::find).toList();
    int columns = positions.size() == 1 ? trained.rows() : positions.size() / trained.rows();
    PixelCells.Clue clue = PixelCells.Clue.of(trained.pictures().get(0));
    boolean wider =
        clue == PixelCells.Clue.NOTHING
            && positions.size() > 1
            && names.size() > positions.size() + 2;
    return wider || positions.stream().allMatch(position -> position < 0)
        ? Optional.empty()
        : Optional.of(new PixelCells(positions, trained.rows(), columns, clue));
  }

  /** A list of values as the cells of a row, if it has one for each pixel that has varied. */
  public Optional<Map<String, @Nullable Object>> asRow(List<@Nullable Object> values) {
    if (trained == null
        || trained.pictures().size() == 1
        || trained.pictures().size() - trained.constant().size() != values.size()) {
      return Optional.empty();
    }
    Map<String, @Nullable Object> row = new LinkedHashMap<>();
    Iterator<@Nullable Object> next = values.iterator();
    for (int at = 0; at < trained.pictures().size(); at++) {
      row.put(trained.pictures().get(at), trained.constant().containsKey(at) ? "" : next.next());
    }
    return Optional.of(row);
  }

  /** A missing pixel gets the value that it has always had, or else becomes black. */
  public Filled read(PixelCells cells, List<String> row) throws UnreadablePictureException {
    Map<Integer, Integer> constant =
        trained != null && hasLearnedSize(cells) ? trained.constant() : Map.of();
    int[] pixels = cells.read(row::get);
    int gaps = 0;
    for (int at = 0; at < pixels.length; at++) {
      if (pixels[at] == PixelCells.GAP) {
        gaps += constant.containsKey(at) ? 0 : 1;
        pixels[at] = constant.getOrDefault(at, 0);
      }
    }
    return new Filled(cells.picture(pixels), gaps);
  }
}
