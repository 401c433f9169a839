package io.trainyard.engine.model;

import io.trainyard.engine.archive.StoredZipWriter;
import io.trainyard.engine.model.trees.BlendedTrees;
import io.trainyard.engine.model.trees.TreeEnsemble;
import io.trainyard.engine.model.trees.TreeKind;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Writes and reads the trees of a model file, with one entry for each kind of trees and network.
 */
final class TreeEntries {
  /** This limit for all trees of a file is several times what any run grows. */
  private static final int MAX_BYTES = 32 << 20;

  private TreeEntries() {}

  static String name(TreeKind kind, int network) {
    return "trees-" + kind.key() + "-" + (network + 1) + ".bin";
  }

  static Stream<String> names(IntStream networks) {
    return networks.boxed().flatMap(i -> Stream.of(TreeKind.values()).map(kind -> name(kind, i)));
  }

  /** Returns the trees by the name of their entry, except those whose blend weight is 0. */
  static Map<String, TreeEnsemble> of(List<BlendedTrees> added) {
    Map<String, TreeEnsemble> entries = new LinkedHashMap<>();
    for (int i = 0; i < added.size(); i++) {
      int network = i;
      added.get(i).byKind().forEach((kind, trees) -> entries.put(name(kind, network), trees));
    }
    entries.values().removeIf(trees -> trees.weight() == 0);
    return entries;
  }

  static void write(List<BlendedTrees> added, StoredZipWriter zip) throws IOException {
    for (Map.Entry<String, TreeEnsemble> entry : of(added).entrySet()) {
      zip.add(entry.getKey(), entry.getValue().bytes());
    }
  }

  /** Reads the trees of each network from an untrusted file. */
  static List<BlendedTrees> read(ZipFile zip, ModelProvenance provenance) throws IOException {
    List<BlendedTrees> all = new ArrayList<>();
    int remainingBytes = MAX_BYTES;
    for (int network = 0; network < provenance.networkCount(); network++) {
      Map<TreeKind, TreeEnsemble> own = new EnumMap<>(TreeKind.class);
      for (TreeKind kind : TreeKind.values()) {
        ZipEntry entry = zip.getEntry(name(kind, network));
        if (entry != null) {
          byte[] bytes = bytes(zip, entry, remainingBytes);
          remainingBytes -= bytes.length;
          own.put(kind, trees(entry, bytes, provenance));
        }
      }
      all.add(new BlendedTrees(own));
    }
    return all;
  }

  private static byte[] bytes(ZipFile zip, ZipEntry entry, int remainingBytes) throws IOException {
    try (InputStream in = zip.getInputStream(entry)) {
      byte[] bytes = in.readNBytes(remainingBytes + 1);
      if (bytes.length > remainingBytes) {
        throw new InvalidModelException("has more than " + MAX_BYTES + " bytes of trees");
      }
      return bytes;
    }
  }

  private static TreeEnsemble trees(ZipEntry entry, byte[] bytes, ModelProvenance provenance) {
    NetworkLayout layout = provenance.layout();
    if (!provenance.hyperparameters().trees() || layout.itemShape().rank() != 1) {
      throw new InvalidModelException("has trees that its provenance does not allow");
    }
    try {
      return TreeEnsemble.read(bytes, layout.itemShape().size(), layout.target().outputSize());
    } catch (IllegalArgumentException e) {
      throw new InvalidModelException("has " + entry.getName() + " with " + e.getMessage(), e);
    }
  }
}
