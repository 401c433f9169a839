package io.trainyard.node.simulation.sharing;

import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.parts.ItemParts;
import io.trainyard.data.item.parts.PartSchedule;
import io.trainyard.data.item.parts.PartStore;
import io.trainyard.engine.model.Network;
import io.trainyard.node.helper.CurrentHelperSession;
import io.trainyard.node.helper.HelperSession;
import io.trainyard.node.helper.MessageEnvelope;
import io.trainyard.node.helper.RunToHelp;
import io.trainyard.node.helper.adaptive.PartDataset;
import io.trainyard.node.simulation.VirtualProcess;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** An idle computer, which helps with the run through real {@link HelperSession}s. */
final class Guest extends Computer {
  /** As large as a picture of CIFAR-10. */
  static final int ITEM_BYTES = 3_000;

  private final SharedRun run;

  /** The time of a packet in each direction, besides its transfer. */
  Duration delay = Duration.ofMillis(2);

  /** The number of parts for which it has room. */
  int capacity = 1_000;

  /** Changes each message that it sends. */
  Optional<UnaryOperator<MessageEnvelope>> damage = Optional.empty();

  /** The parts that it has downloaded. They stay on its disk. */
  final Set<Integer> fetched = new TreeSet<>();

  int fetchedBeforeFirstTask;
  int mostHeldParts;
  int openDatasets;
  @Nullable Network network;
  private boolean lends = true;

  Guest(String name, SharedRun run) {
    super(name, run.time);
    this.run = run;
    start();
  }

  /** Ends its sessions in good order, as when it gets a run of its own. */
  void lend(boolean now) {
    lends = now;
  }

  /** Puts the whole dataset on its disk. */
  void cacheData() {
    IntStream.range(0, 1_000).forEach(fetched::add);
  }

  void closeLid(double from, double to) {
    run.at(from, () -> process.suspend());
    run.at(to, () -> process.resume());
  }

  void restart() {
    replaceProcess();
    start();
  }

  private void start() {
    chooseEachSecond(new CurrentHelperSession(this::session, thread, time::now), process);
  }

  private void chooseEachSecond(CurrentHelperSession current, VirtualProcess own) {
    own.after(
        Duration.ofSeconds(1),
        () -> {
          current.choose(before -> run.toHelp().filter(any -> lends));
          chooseEachSecond(current, own);
        });
  }

  private HelperSession session(RunToHelp helped) {
    return new HelperSession(
        helped,
        name,
        run.redis.connect(this),
        (any, window, stopped) -> {
          throw new AssertionError("the run has no --workers");
        },
        (any, partSize, stopped) -> open(),
        stopped -> false,
        time::now);
  }

  private PartDataset open() {
    openDatasets++;
    return new PartDataset(
        run.layout(),
        run.training.items(),
        new Parts(),
        (layout, settings) -> {
          Network created = Network.initialise(layout, settings);
          network = created;
          return created;
        },
        Optional.empty(),
        () -> openDatasets--);
  }

  /** Downloads one part at a time over the medium. */
  private final class Parts implements PartStore {
    private final int size = run.training.partSize();
    private final ItemParts training = new ItemParts(run.training.items(), size);
    private final ItemParts test = new ItemParts(run.test.items(), size);
    private List<Integer> wanted = List.of();
    private boolean downloading;

    @Override
    public void hold(List<Integer> parts) {
      wanted = List.copyOf(parts);
      mostHeldParts = Math.max(mostHeldParts, parts.size());
      downloadNext();
    }

    private void downloadNext() {
      Optional<Integer> next = wanted.stream().filter(part -> !fetched.contains(part)).findFirst();
      if (!downloading && next.isPresent()) {
        int part = next.get();
        long items =
            part < training.count() ? training.sizeOf(part) : test.sizeOf(part - training.count());
        downloading = true;
        run.medium.download(items * ITEM_BYTES, delay, () -> arrived(part));
      }
    }

    private void arrived(int part) {
      fetched.add(part);
      downloading = false;
      thread.wake();
      downloadNext();
    }

    @Override
    public PartSchedule.Holding holding() {
      return new PartSchedule.Holding(
          wanted.stream().filter(fetched::contains).sorted().toList(), capacity);
    }

    @Override
    public BatchLoader select(int[] indices) {
      Set<Integer> held = Set.copyOf(holding().parts());
      if (!Arrays.stream(indices).allMatch(index -> held.contains(index / size))) {
        throw new AssertionError(name + " reads an item of a part that it does not hold");
      }
      if (trainedItems == 0) {
        fetchedBeforeFirstTask = fetched.size();
      }
      int firstTested = training.firstOf(training.count());
      return indices[0] < firstTested
          ? Guest.this.select(run.training, indices)
          : predicting(run.test.select(Arrays.stream(indices).map(i -> i - firstTested).toArray()));
    }
  }
}
