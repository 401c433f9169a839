package io.trainyard.data.archive;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.item.Split;
import io.trainyard.data.staging.ClassNumbering;
import io.trainyard.data.staging.DatasetErrors;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what the folders of an archive stand for. A single enclosing folder is skipped. The
 * next level has either the classes, or the splits with the classes inside them; deeper folders
 * belong to their class. A folder called train or test is a class if its siblings are classes. Not
 * thread-safe.
 */
public final class FolderLayout {
  private static final int MAX_FOLDERS = 100_000;

  private final Folder root = new Folder("");
  private final Set<String> knownClasses;
  private int folders;
  private final int classLevel;
  private boolean hasClasses;
  private Optional<String> deeperFolder = Optional.empty();

  /**
   * @param knownClasses the classes of the training pictures, if these are the test pictures
   */
  public FolderLayout(Collection<String> knownClasses) {
    this(knownClasses, 1);
  }

  /**
   * @param classLevel 1 for the outermost folders that can be classes, 2 for those in them
   */
  public FolderLayout(Collection<String> knownClasses, int classLevel) {
    this.classLevel = classLevel;
    this.knownClasses = new HashSet<>(knownClasses);
  }

  public void add(ArchivePath picture) {
    Folder folder = root;
    for (String name : picture.folders()) {
      if (!folder.children.containsKey(name) && ++folders > MAX_FOLDERS) {
        throw DatasetErrors.invalidFile(
            "The archive has pictures in more than " + MAX_FOLDERS + " folders.");
      }
      folder = folder.children.computeIfAbsent(name, Folder::new);
    }
  }

  /** Decides what the folders stand for. Call it once, after all pictures were added. */
  public void interpret() {
    Folder top = unwrap(root);
    Map<Folder, Split> splits = splits(top);
    splits.forEach((folder, split) -> folder.split = split);
    if (!splits.containsValue(Split.TRAINING)) {
      markClasses(top.folders().stream().filter(folder -> !splits.containsKey(folder)).toList());
    }
    // The classes of the training pictures tell whether a single folder for testing is a class.
    splits.keySet().stream()
        .sorted(Comparator.comparing(splits::get))
        .forEach(split -> markClasses(unwrap(split).folders()));
  }

  /** Skips enclosing folders: descends while there is a single subfolder that has subfolders. */
  private Folder unwrap(Folder outer) {
    Folder folder = outer;
    while (folder.folders().size() == 1) {
      Folder only = folder.folders().iterator().next();
      if (only.folders().isEmpty() || knownClasses.contains(only.name)) {
        break;
      }
      folder = only;
    }
    return folder;
  }

  private Map<Folder, Split> splits(Folder top) {
    Map<Folder, Split> named = new LinkedHashMap<>();
    for (Folder folder : top.folders()) {
      SplitName.of(folder.name).ifPresent(split -> named.put(folder, split));
    }
    boolean several = new HashSet<>(named.values()).size() > 1;
    if (several && (named.size() == top.folders().size() || haveCommonClasses(named.keySet()))) {
      return named;
    }
    // The training pictures may lie beside a folder of test pictures: cat, dog, test/cat, test/dog.
    named.values().removeIf(Split.TRAINING::equals);
    named.keySet().removeIf(folder -> !hasClassesOf(top, folder));
    return named;
  }

  private boolean haveCommonClasses(Collection<Folder> splits) {
    Set<String> seen = new HashSet<>();
    return splits.stream()
        .flatMap(split -> unwrap(split).children.keySet().stream())
        .anyMatch(name -> !seen.add(name));
  }

  private static boolean hasClassesOf(Folder top, Folder split) {
    Set<String> classes = new HashSet<>(top.children.keySet());
    classes.remove(split.name);
    return !split.folders().isEmpty() && classes.containsAll(split.children.keySet());
  }

  private void markClasses(Collection<Folder> classes) {
    boolean single = classes.size() == 1;
    if (single && !knownClasses.contains(classes.iterator().next().name)) {
      return; // Pictures that all lie in one folder have no class.
    }
    if (classes.size() > ClassNumbering.MAX_CLASSES) {
      throw DatasetErrors.invalidFile(
              "The archive has %d folders, such as %s, but there can be at most %d classes."
                  .formatted(
                      classes.size(),
                      Words.printable(classes.iterator().next().name),
                      ClassNumbering.MAX_CLASSES))
          .withReason(ReasonCode.TOO_MANY_CLASSES, ClassNumbering.MAX_CLASSES);
    }
    classes.forEach(folder -> folder.isClass = true);
    classes.forEach(folder -> knownClasses.add(folder.name));
    hasClasses |= !classes.isEmpty();
    if (!classes.isEmpty() && classes.stream().allMatch(FolderLayout::hasSplits)) {
      classes.forEach(FolderLayout::markSplits);
    } else {
      classes.forEach(folder -> markDeeperClasses(folder, 1));
    }
  }

  private void markDeeperClasses(Folder folder, int level) {
    folder.isClass = true;
    if (level < classLevel) {
      folder.folders().forEach(inner -> markDeeperClasses(inner, level + 1));
    } else if (deeperFolder.isEmpty() && folder.folders().size() > 1) {
      deeperFolder = Optional.of(folder.name + "/" + folder.folders().iterator().next().name);
    }
  }

  /** Returns a note if a class has several folders, which may have been meant as the classes. */
  public Optional<String> note(ImportNote wording) {
    return deeperFolder.map(path -> wording.sentence(Words.printable(path), classLevel + 1));
  }

  /** Returns whether a class has folders for its splits, such as cat/train and cat/test. */
  private static boolean hasSplits(Folder folder) {
    return folder.children.keySet().stream().map(SplitName::of).distinct().count() > 1
        && folder.children.keySet().stream().allMatch(name -> SplitName.of(name).isPresent());
  }

  private static void markSplits(Folder folder) {
    folder.folders().forEach(inner -> inner.split = SplitName.of(inner.name).orElseThrow());
  }

  public boolean hasClasses() {
    return hasClasses;
  }

  public SplitAndClass find(ArchivePath picture) {
    Split split = Split.TRAINING;
    Optional<String> className = Optional.empty();
    Folder folder = root;
    for (String name : picture.folders()) {
      folder = folder.children.computeIfAbsent(name, Folder::new);
      split = folder.split == null ? split : folder.split;
      if (folder.isClass && ClassNumbering.isValidName(name)) {
        className = Optional.of(name.strip());
      }
    }
    return SplitAndClass.of(split, className);
  }

  /** A folder that has pictures somewhere below it, and what it stands for. */
  private static final class Folder {
    private final String name;
    private final Map<String, Folder> children = new TreeMap<>();
    private @Nullable Split split;
    private boolean isClass;

    Folder(String name) {
      this.name = name;
    }

    Collection<Folder> folders() {
      return children.values();
    }
  }
}
