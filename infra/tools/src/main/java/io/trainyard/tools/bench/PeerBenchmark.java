package io.trainyard.tools.bench;

import io.trainyard.client.Export;
import io.trainyard.client.TransferProgress;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Lets Trainyard and PyTorch take turns in training the same networks on the same images. Prints
 * its progress. For one thread.
 */
final class PeerBenchmark {
  private static final int TURNS = 3;
  private static final List<String> TAGS = List.of("bench");

  private final BenchSession session;
  private final PeerProgram peer;
  private final IdleWorker idleWorker;
  private final boolean quick;
  private final int turns;

  /**
   * @param quick whether there is only one turn, whose trainings have one epoch
   */
  PeerBenchmark(BenchSession session, PeerProgram peer, IdleWorker idleWorker, boolean quick) {
    this.session = session;
    this.peer = peer;
    this.idleWorker = idleWorker;
    this.quick = quick;
    this.turns = quick ? 1 : TURNS;
  }

  PeerBenchReport run(List<ModelType> models, MatrixPeak peak)
      throws IOException, InterruptedException {
    Machine machine = Machine.here();
    BenchReport.Cluster cluster = session.describeCluster();
    int workers = session.reader().workerCount();
    session.notice("Storing MNIST ...");
    String dataset = session.client().datasets().storeMnist().name();
    TaskRequest request =
        TaskRequest.ofDataset(dataset).withEpochs(quick ? 1 : null).withTags(TAGS);
    ModelBenchmark.Plan plan =
        new ModelBenchmark.Plan(request, export(dataset), workers, threadCounts(machine.cores()));
    List<PeerComparison> comparisons = new ArrayList<>();
    String version = "";
    for (ModelType model : models) {
      String name = model.name().toLowerCase(Locale.ROOT);
      ModelBenchmark benchmark = new ModelBenchmark(session, peer, plan, model, name);
      PeerTurns taken = takeTurns(model, () -> benchmark.takeTurn(idleWorker));
      comparisons.addAll(taken.compare(peak));
      version = taken.peer().version();
    }
    PeerComparison recipe =
        models.contains(ModelType.CNN) ? smallRecipe(dataset, plan, peak) : null;
    return new PeerBenchReport(
        machine, cluster, dataset, quick, turns, "PyTorch " + version, peak, comparisons, recipe);
  }

  /** All turns have the same worker, because a single epoch would mostly time its warm-up. */
  private PeerComparison smallRecipe(String dataset, ModelBenchmark.Plan plan, MatrixPeak peak)
      throws IOException, InterruptedException {
    ModelBenchmark benchmark =
        new ModelBenchmark(session, peer, plan, ModelType.CNN, SmallRecipe.NAME);
    TaskRequest request = SmallRecipe.request(dataset, TAGS);
    return takeTurns(ModelType.CNN, () -> benchmark.takeExactTurn(request)).compareExact(peak);
  }

  private interface TurnTaker {
    PeerTurns.Turn take() throws IOException, InterruptedException;
  }

  private PeerTurns takeTurns(ModelType model, TurnTaker taker)
      throws IOException, InterruptedException {
    List<PeerTurns.Turn> taken = new ArrayList<>();
    for (int turn = 1; turn <= turns; turn++) {
      session.notice("Turn %d of %d:".formatted(turn, turns));
      taken.add(taker.take());
    }
    return new PeerTurns(model, taken);
  }

  private Path export(String dataset) throws IOException {
    Path file = Files.createTempFile("trainyard-bench-", ".zip");
    // Also after Ctrl+C.
    file.toFile().deleteOnExit();
    Export content = new Export(List.of(), List.of(), List.of(dataset), false, false);
    session.client().transfers().export(content, file, TransferProgress.NONE);
    return file;
  }

  /** 2, 4, 8 and so on, and last all. */
  static List<Integer> countsAboveOne(int all) {
    Stream<Integer> fewer = Stream.iterate(2, count -> count < all, count -> 2 * count);
    return Stream.concat(fewer, Stream.of(all)).filter(count -> count > 1).toList();
  }

  /** Also 1, and half of the cores, because two of them often share one unit for arithmetic. */
  static List<Integer> threadCounts(int cores) {
    return Stream.of(List.of(1), countsAboveOne(cores / 2), countsAboveOne(cores))
        .flatMap(List::stream)
        .distinct()
        .sorted()
        .toList();
  }
}
