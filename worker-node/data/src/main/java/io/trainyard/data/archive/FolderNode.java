package io.trainyard.data.archive;

import io.trainyard.data.item.Split;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A folder that has pictures somewhere below it, and what it stands for. Not thread-safe. */
final class FolderNode {
  private final String name;
  private final Map<String, FolderNode> folders = new TreeMap<>();
  private @Nullable Split split;
  private boolean isClass;

  FolderNode(String name) {
    this.name = name;
  }

  String name() {
    return name;
  }

  Collection<FolderNode> folders() {
    return folders.values();
  }

  Set<String> folderNames() {
    return folders.keySet();
  }

  @Nullable FolderNode find(String folder) {
    return folders.get(folder);
  }

  FolderNode add(String folder) {
    return folders.computeIfAbsent(folder, FolderNode::new);
  }

  @Nullable Split split() {
    return split;
  }

  void setSplit(Split split) {
    this.split = split;
  }

  boolean isClass() {
    return isClass;
  }

  void setClass() {
    this.isClass = true;
  }
}
