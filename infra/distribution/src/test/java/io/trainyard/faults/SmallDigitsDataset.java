package io.trainyard.faults;

import io.trainyard.client.ClientConfig;
import io.trainyard.client.DatasetsClient;
import io.trainyard.client.NewDataset;
import io.trainyard.client.TrainyardClient;
import io.trainyard.data.synthetic.SyntheticDigits;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** IDX files with synthetic digits, so small that an epoch of an MLP takes about a second. */
public final class SmallDigitsDataset {
  public static final String NAME = "small-digits";
  private static final int TRAINING = 12_000;
  private static final int TEST = 1_000;
  private static final int SIDE = 28;

  private SmallDigitsDataset() {}

  /**
   * Writes the files.
   *
   * @param seed of the items; another seed gives another dataset
   */
  static NewDataset in(Path folder, String name, int training, long seed) {
    try {
      Files.createDirectories(folder);
      NewDataset.Split first = split(folder, "train", new SyntheticDigits(training, seed));
      NewDataset.Split second = split(folder, "test", new SyntheticDigits(TEST, seed + 1));
      return NewDataset.of(name, first.images(), first.labels(), second.images(), second.labels());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Stores the dataset unless the Trainyard of this home has it. */
  public static void storeIn(Path home) {
    try {
      URI master = new ClusterProcesses(home).address("master-1");
      String token = TrainyardHome.open(home).token().secret();
      DatasetsClient datasets =
          new TrainyardClient(ClientConfig.of(List.of(master), token)).datasets();
      if (datasets.list().datasets().stream().noneMatch(stored -> stored.name().equals(NAME))) {
        datasets.add(in(home.resolve("digits"), NAME, TRAINING, 11), (sent, of) -> {});
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static NewDataset.Split split(Path folder, String name, SyntheticDigits digits)
      throws IOException {
    Path images = folder.resolve(name + "-images");
    Path labels = folder.resolve(name + "-labels");
    int items = Math.toIntExact(digits.items());
    try (DataOutputStream pixels = open(images);
        DataOutputStream classes = open(labels)) {
      header(pixels, 0x803, items, SIDE, SIDE);
      header(classes, 0x801, items);
      ByteBuffer item = ByteBuffer.allocate(SIDE * SIDE);
      for (int i = 0; i < items; i++) {
        digits.read(i, item.clear());
        pixels.write(item.array());
        classes.writeByte(digits.label(i));
      }
    }
    return new NewDataset.Split(images, labels);
  }

  private static DataOutputStream open(Path file) throws IOException {
    return new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)));
  }

  private static void header(DataOutputStream out, int magic, int... sizes) throws IOException {
    out.writeInt(magic);
    for (int size : sizes) {
      out.writeInt(size);
    }
  }
}
