package io.trainyard.data.extension.sound;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.contract.internal.kind.DatasetKind;
import io.trainyard.data.copies.Sketcher;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.kind.DataKind;
import io.trainyard.data.kind.ItemPreparer;
import io.trainyard.data.kind.StoredItem;
import io.trainyard.system.sound.PlainWav;
import java.util.Arrays;
import java.util.Optional;

public record SoundData(SoundPreparation sound) implements DataKind {
  @Override
  public DatasetKind kind() {
    return DatasetKind.SOUND;
  }

  @Override
  public ItemSample sample(String label, StoredItem item, int pictureSide) {
    float[] samples = item.floats();
    return ItemSample.clip(
        label, PlainWav.of(Arrays.copyOf(samples, SoundPreparation.length(samples))));
  }

  @Override
  public Optional<String> importFault(DatasetManifest manifest) {
    return sound.itemShape().equals(manifest.itemShape())
            && manifest.numberFormat() == NumberFormat.FLOAT
        ? Optional.empty()
        : Optional.of("its items do not fit its clips");
  }

  @Override
  public Optional<Sketcher> sketcher(ItemShape shape) {
    return Optional.of(new SoundSketcher());
  }

  @Override
  public ItemPreparer preparer(ItemShape shape) {
    return new SoundItemPreparer(sound);
  }

  @Override
  public boolean cutsFilesIntoPieces() {
    return true;
  }
}
