package io.trainyard.engine.train;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.TextSlots;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.train.parallel.HelperWorkers;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntUnaryOperator;

/** Trainings of an MLP on 12 random bytes, whose class is the size of the first one. */
public final class SmallJobs {
  private static final ItemShape SHAPE = new ItemShape(List.of(12));
  private static final int CLASSES = 3;

  private SmallJobs() {}

  public static TrainingJob of(int items, Hyperparameters settings) {
    NetworkLayout layout = NetworkLayout.of(ModelType.MLP, SHAPE, CLASSES, settings);
    return TrainingJob.of(layout, settings, items(items, 1), items(200, 2), items(200, 2));
  }

  /** A CNN with Muon on pictures of one grey, which determines the class. */
  static TrainingJob ofPictures(int items, int epochs) {
    var settings =
        new Hyperparameters(
            epochs,
            40,
            0.01,
            5,
            Map.of(
                "layers",
                "whiten, relu, conv 6, batchnorm, relu, globalmaxpool",
                "optimizer",
                "muon",
                "schedule",
                "linear"));
    ItemShape shape = ItemShape.of(10, 10, 1);
    Random random = new Random(1);
    ByteBuffer raw = ByteBuffer.allocate(items * (Short.BYTES + shape.size()));
    while (raw.hasRemaining()) {
      int grey = random.nextInt(248);
      raw.putShort((short) (grey * CLASSES / 248));
      random.ints(shape.size(), grey, grey + 8).forEach(pixel -> raw.put((byte) pixel));
    }
    var codec =
        ChunkCodec.of(shape, NumberFormat.BYTE, TextSlots.NONE, new LabelCodec.ClassIndex(CLASSES));
    var data = new InMemorySplitData(List.of(codec.unpack(raw.array())));
    return TrainingJob.of(
        NetworkLayout.of(ModelType.CNN, shape, CLASSES, settings), settings, data, data, data);
  }

  /** About one item in a hundred has the second of two classes. */
  static TrainingJob unbalanced(int items, Hyperparameters settings) {
    NetworkLayout layout = NetworkLayout.of(ModelType.MLP, SHAPE, 2, settings);
    InMemorySplitData data = items(items, 1, 2, first -> first < 253 ? 0 : 1);
    return TrainingJob.of(layout, settings, data, data, data);
  }

  /** Every class of the validation and test items is wrong. */
  static TrainingJob shifted(int items, Hyperparameters settings) {
    TrainingJob job = of(items, settings);
    InMemorySplitData wrong = items(200, 2, CLASSES, first -> first < 128 ? 2 : 0);
    return TrainingJob.of(job.layout(), settings, job.training(), wrong, wrong);
  }

  static HelperWorkers absentHelpers(TrainingJob job, int workers) {
    return new LocalHelpers(job, round -> workers, List.of(LocalHelpers.Behaviour.TAKES_NOTHING));
  }

  private static InMemorySplitData items(int count, long seed) {
    return items(count, seed, CLASSES, first -> first * CLASSES / 256);
  }

  private static InMemorySplitData items(
      int count, long seed, int classes, IntUnaryOperator classOf) {
    Random random = new Random(seed);
    byte[] item = new byte[12];
    ByteBuffer raw = ByteBuffer.allocate(count * (Short.BYTES + item.length));
    for (int i = 0; i < count; i++) {
      random.nextBytes(item);
      raw.putShort((short) classOf.applyAsInt(item[0] & 0xFF)).put(item);
    }
    return new InMemorySplitData(
        List.of(
            ChunkCodec.of(
                    SHAPE, NumberFormat.BYTE, TextSlots.NONE, new LabelCodec.ClassIndex(classes))
                .unpack(raw.array())));
  }
}
