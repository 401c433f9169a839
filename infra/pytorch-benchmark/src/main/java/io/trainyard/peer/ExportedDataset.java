package io.trainyard.peer;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.transfer.ExportIndex;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.SplitData;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The items of a dataset, in the splits in which the cluster has them. */
record ExportedDataset(ItemShape shape, int classes, SplitData training, SplitData test) {

  /** Reads a file of {@code trainyard export} that contains one dataset. */
  static ExportedDataset read(Path export) throws IOException {
    try (ZipFile zip = new ZipFile(export.toFile())) {
      ExportIndex index = Json.read(content(zip, ExportIndex.NAME), ExportIndex.class);
      String id = index.datasets().get(0);
      DatasetManifest manifest =
          Json.read(content(zip, ExportIndex.blob(id)), DatasetManifest.class);
      ItemShape shape = new ItemShape(manifest.itemShape());
      ChunkCodec codec = new ChunkCodec(shape, manifest.numberFormat(), manifest.classes());
      return new ExportedDataset(
          shape,
          manifest.classes(),
          split(zip, codec, manifest.training()),
          split(zip, codec, manifest.test()));
    }
  }

  private static SplitData split(ZipFile zip, ChunkCodec codec, DatasetSplit split)
      throws IOException {
    List<Chunk> chunks = new ArrayList<>();
    for (String chunk : split.chunks()) {
      chunks.add(codec.unpack(content(zip, ExportIndex.blob(chunk))));
    }
    return new InMemorySplitData(chunks);
  }

  private static byte[] content(ZipFile zip, String name) throws IOException {
    ZipEntry entry = zip.getEntry(name);
    if (entry == null) {
      throw new FileNotFoundException(zip.getName() + " has no " + name);
    }
    try (InputStream in = zip.getInputStream(entry)) {
      return in.readAllBytes();
    }
  }
}
