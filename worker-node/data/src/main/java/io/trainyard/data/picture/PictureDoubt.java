package io.trainyard.data.picture;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.picture.PictureStyle;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.kind.Item;
import io.trainyard.data.picture.ink.ItemLook;
import io.trainyard.data.picture.ink.KnownStyles;
import java.util.Optional;

/** Names the likely cause, and the option to try, in case a model finds a picture unfamiliar. */
record PictureDoubt(ItemShape shape, PicturePreparation trained) {
  /** Returns empty if the preparation is no likely cause. */
  Optional<String> about(Item.Picture asked, PredictionItem made) {
    String otherWay = made.use().inverted() ? "no" : "yes";
    if (trained.style() == null && trained.fit() != PicturePreparation.Fit.DRAWING) {
      return made.use().inverted() || made.use().centred()
          ? Optional.of(ImportNote.PICTURE_CHANGED.sentence())
          : Optional.empty();
    }
    if (made.use().centred()) {
      return Optional.of(ImportNote.PICTURE_CUT_OUT.sentence(otherWay));
    }
    PictureStyle style = KnownStyles.orAssumed(trained);
    ItemLook look = ItemLook.of(made.item(), shape);
    if (look.has(style)) {
      return Optional.empty();
    }
    boolean light = style.ink().light();
    // Where the ink was searched for in both ways, inverting would not find any.
    boolean searched =
        asked.fit() != Fit.WHOLE && (trained.style() != null || !made.hadSize(shape));
    boolean bothWays = searched && asked.invert() == Invert.AUTO && shape.pictureChannels() == 1;
    if (!bothWays && look.contrast(!light) > look.contrast(light)) {
      return Optional.of(ImportNote.PICTURE_OPPOSITE.sentence(otherWay));
    }
    return Optional.of(
        (searched ? ImportNote.PICTURE_WITHOUT_INK : ImportNote.PICTURE_NOT_CUT_OUT).sentence());
  }
}
