package io.trainyard.system.script.events;

import io.trainyard.contract.script.ScriptLimits;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Makes one name of a writer's folder and a tag. For one run; not thread-safe. */
final class EventNames {
  private static final String TEXT_SUFFIX = "/text_summary";

  private final Set<String> mainTags = new HashSet<>();
  private final Set<String> hparamsFolders = new HashSet<>();

  /** Notes a folder with hyperparameters, and returns how many there are now. */
  int addHparamsFolder(String folder) {
    remember(hparamsFolders, folder);
    return hparamsFolders.size();
  }

  String of(String folder, String tag) {
    String plain =
        tag.endsWith(TEXT_SUFFIX) ? tag.substring(0, tag.length() - TEXT_SUFFIX.length()) : tag;
    if (folder.isEmpty()) {
      remember(mainTags, plain);
      return plain;
    }
    if (hparamsFolders.contains(folder)) {
      // A final result has the step 0, where it would spoil a curve of the same name.
      return mainTags.contains(plain) ? "hparam/" + plain : plain;
    }
    return curve(folder, plain).map(curve -> plain + "/" + curve).orElse(folder + "/" + plain);
  }

  /**
   * Returns "train" for the folder of {@code add_scalars("Loss", {"train": 1})}, which PyTorch
   * calls "Loss_train" and tensorboardX "Loss/train". Both replace some characters with "_".
   */
  static Optional<String> curve(String folder, String tag) {
    if (folder.length() <= tag.length() + 1 || "_/".indexOf(folder.charAt(tag.length())) < 0) {
      return Optional.empty();
    }
    for (int i = 0; i < tag.length(); i++) {
      char inFolder = folder.charAt(i);
      if (inFolder != tag.charAt(i) && inFolder != '_' && tag.charAt(i) != '_') {
        return Optional.empty();
      }
    }
    return Optional.of(folder.substring(tag.length() + 1));
  }

  private static void remember(Set<String> names, String name) {
    if (names.size() < ScriptLimits.MAX_NAMES && name.length() <= ScriptLimits.MAX_NAME_LENGTH) {
      names.add(name);
    }
  }
}
