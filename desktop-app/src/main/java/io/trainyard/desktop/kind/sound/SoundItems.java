package io.trainyard.desktop.kind.sound;

import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.kind.ExampleRequest;
import io.trainyard.desktop.kind.FileButtons;
import io.trainyard.desktop.kind.GivenFiles;
import io.trainyard.desktop.kind.ItemInput;
import io.trainyard.desktop.kind.ModelItems;
import io.trainyard.desktop.kind.Questions;
import io.trainyard.desktop.text.Translations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The clips that a model takes, each of this many audio samples. */
public record SoundItems(int samples) implements ModelItems {
  @Override
  public String hintKey() {
    return "sound.takes";
  }

  @Override
  public String heading(Translations texts, String column) {
    return texts.find("sound.column." + column).orElse(column);
  }

  @Override
  public boolean hasSimilarItems() {
    return false;
  }

  @Override
  public ExampleRequest exampleRequest() {
    return ExampleRequest.ofFile("clip.wav");
  }

  @Override
  public ItemInput newInput(PageContext context, FileButtons files, Questions questions) {
    return new SoundInput(context, files, questions, samples, ClipPlayer.SYSTEM);
  }

  @Override
  public GivenFiles recognise(List<Path> given) {
    if (given.size() == 1) {
      return new GivenFiles.Whole(given.get(0));
    }
    return given.stream().allMatch(Files::isRegularFile)
        ? new GivenFiles.Items(given, true)
        : new GivenFiles.Unfit();
  }
}
