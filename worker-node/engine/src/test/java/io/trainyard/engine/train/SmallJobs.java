package io.trainyard.engine.train;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.model.NetworkLayout;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;

/** Trainings of an MLP on 12 random bytes, whose class is the size of the first one. */
final class SmallJobs {
  private static final ItemShape SHAPE = new ItemShape(List.of(12));
  private static final int CLASSES = 3;

  private SmallJobs() {}

  static TrainingJob of(int items, Hyperparameters settings) {
    NetworkLayout layout = NetworkLayout.of(ModelType.MLP, SHAPE, CLASSES, settings);
    return TrainingJob.of(layout, settings, items(items, 1), items(200, 2), items(200, 2));
  }

  static HelperWorkers absentHelpers(TrainingJob job, int workers) {
    return new LocalHelpers(job, round -> workers, List.of(LocalHelpers.Behaviour.TAKES_NOTHING));
  }

  private static InMemorySplitData items(int count, long seed) {
    Random random = new Random(seed);
    byte[] item = new byte[12];
    ByteBuffer raw = ByteBuffer.allocate(count * (Short.BYTES + item.length));
    for (int i = 0; i < count; i++) {
      random.nextBytes(item);
      raw.putShort((short) ((item[0] & 0xFF) * CLASSES / 256)).put(item);
    }
    return new InMemorySplitData(List.of(new ChunkCodec(SHAPE, CLASSES).unpack(raw.array())));
  }
}
