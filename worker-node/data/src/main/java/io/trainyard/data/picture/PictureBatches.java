package io.trainyard.data.picture;

import io.trainyard.data.picture.file.PendingPicture;
import io.trainyard.data.picture.file.PendingPictures;
import io.trainyard.data.picture.file.UnreadablePictureException;
import io.trainyard.data.threads.ComputeThreads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;
import org.apache.commons.io.function.IOBiConsumer;
import org.apache.commons.io.function.IOConsumer;
import org.apache.commons.io.function.IORunnable;

/**
 * Reads the pictures that it visits on all free threads, and passes the results on in their order,
 * on the calling thread. Not thread-safe.
 */
public final class PictureBatches<P, T> implements IOConsumer<P> {
  /** With this many, threads seldom wait for the last picture of a batch. */
  public static final int MAX_PICTURES = 256;

  private final IntSupplier batchSize;
  private final Reader<P, T> reader;
  private final IOBiConsumer<P, T> receiver;
  private final BiConsumer<P, UnreadablePictureException> unreadable;
  private final List<P> waiting = new ArrayList<>();

  /** Runs on any thread. */
  public interface Reader<P, T> {
    T read(P picture) throws IOException, UnreadablePictureException;
  }

  public PictureBatches(
      IntSupplier batchSize,
      Reader<P, T> reader,
      IOBiConsumer<P, T> receiver,
      BiConsumer<P, UnreadablePictureException> unreadable) {
    this.batchSize = batchSize;
    this.reader = reader;
    this.receiver = receiver;
    this.unreadable = unreadable;
  }

  /** Reads a sample of the pictures. Faults are ignored here and reported when all are read. */
  static <T> List<T> sample(PendingPictures archive, int count, Reader<PendingPicture, T> reader)
      throws IOException {
    List<T> results = new ArrayList<>();
    PictureBatches<PendingPicture, T> batches =
        new PictureBatches<>(
            () -> MAX_PICTURES,
            reader,
            (picture, result) -> results.add(result),
            (picture, why) -> {});
    archive.forSome(count, batches);
    batches.finish();
    return results;
  }

  @Override
  public void accept(P picture) throws IOException {
    waiting.add(picture);
    if (waiting.size() >= batchSize.getAsInt()) {
      finish();
    }
  }

  public void readAll(List<P> pictures) throws IOException {
    for (P picture : pictures) {
      accept(picture);
    }
    finish();
  }

  void finish() throws IOException {
    List<IORunnable> deliveries =
        ComputeThreads.shared().mapUntilInterrupted(waiting, waiting.size(), this::read);
    waiting.clear();
    for (IORunnable delivery : deliveries) {
      delivery.run();
    }
  }

  private IORunnable read(P picture) throws IOException {
    try {
      T result = reader.read(picture);
      return () -> receiver.accept(picture, result);
    } catch (UnreadablePictureException e) {
      return () -> unreadable.accept(picture, e);
    }
  }
}
