package io.trainyard.desktop.kind.sound;

import io.trainyard.client.ModelsClient;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.desktop.kind.ItemDrawing;
import io.trainyard.desktop.kind.KindView;
import io.trainyard.desktop.text.Translations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Clips of sound, which are shown as waveforms. */
public final class SoundKindView implements KindView {
  /** Returns the length of a clip, such as "1.5 s". */
  static String seconds(Translations texts, int samples) {
    return texts.get("sound.seconds", (double) samples / SoundPreparation.RATE);
  }

  @Override
  public String describeItem(
      Translations texts, List<Integer> shape, @Nullable Integer columns, int textColumns) {
    return texts.get("sound.shape", seconds(texts, shape.get(0)));
  }

  @Override
  public Optional<ItemDrawing> drawing(ItemSample item) {
    String name = Objects.requireNonNullElse(item.file(), item.label());
    return Optional.ofNullable(item.wav()).map(wav -> new SoundDrawing(wav, name));
  }

  @Override
  public Optional<ItemDrawing> preview(Path file, ModelsClient models, Optional<String> model)
      throws IOException {
    if (model.isEmpty() || Files.size(file) > PictureUse.MAX_STORED_FILE_BYTES) {
      return Optional.empty();
    }
    String wav = models.clip(model.get(), Files.readAllBytes(file)).wav();
    return Optional.of(new SoundDrawing(wav, String.valueOf(file.getFileName())));
  }
}
