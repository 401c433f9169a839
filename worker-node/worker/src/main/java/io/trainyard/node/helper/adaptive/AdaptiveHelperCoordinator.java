package io.trainyard.node.helper.adaptive;

import io.trainyard.contract.run.RunWorkers;
import io.trainyard.data.item.parts.PartSpan;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.KnownPredictions;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.adaptive.AdaptiveHelpers;
import io.trainyard.engine.train.adaptive.LocalTask;
import io.trainyard.engine.train.adaptive.Pace;
import io.trainyard.engine.train.adaptive.ScalingRules;
import io.trainyard.engine.train.merging.LargeSteps;
import io.trainyard.engine.train.merging.ParameterServer;
import io.trainyard.engine.train.merging.QuantizedDelta;
import io.trainyard.node.helper.ExchangeKeys;
import io.trainyard.node.helper.HelperMessage;
import io.trainyard.node.helper.HelpersConnection;
import io.trainyard.node.helper.MessageEnvelope;
import io.trainyard.node.helper.ledger.HelperReleaseReason;
import io.trainyard.node.helper.ledger.WorkLedger;
import io.trainyard.store.cache.WorkerExchange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The owner's side of training without {@code --workers}. It merges each result as it arrives, and
 * answers with the new parameters and a further task. Once enough computers help with a run that
 * suits {@link LargeSteps}, it sums their gradients instead, and answers all after the step. A lost
 * task is never repeated: the run simply goes on until it has counted all its items. Only the
 * training thread uses it.
 */
public final class AdaptiveHelperCoordinator implements AdaptiveHelpers, AutoCloseable {
  /** From this number of helpers on, messages have 2 bits for each parameter instead of 4. */
  private static final int HELPERS_FOR_FEW_BITS = 3;

  /** The owner must get to its own steps, even if messages arrive as fast as it answers them. */
  private static final int MAX_MESSAGES_AT_ONCE = 32;

  private final TrainingJob job;
  private final ScalingRules rules;
  private final HelpersConnection connection;
  private final AdaptiveHelperRoster roster;
  private final HelperPredictions predictions;
  private final WorkLedger ledger;
  private final LongSupplier nanoTime;
  private final Pace pace;
  private final HelperGains gains;
  private final SharingMonitor monitor;
  private final ResultCheck check;

  /** This examines the data, so it is created only for a run that gets a helper. */
  private @Nullable PartAssignment parts;

  /** The large step for which the workers compute; null while they take local steps. */
  private @Nullable LargeStep step;

  /**
   * @param listener receives the throughput of each worker, about once a second
   */
  public AdaptiveHelperCoordinator(
      WorkerExchange exchange,
      ExchangeKeys keys,
      TrainingJob job,
      int maxWorkers,
      HelperPredictions predictions,
      WorkLedger ledger,
      Consumer<RunWorkers> listener,
      LongSupplier nanoTime) {
    this.rules = ScalingRules.of(job);
    this.job = job;
    this.connection = new HelpersConnection(exchange, keys, nanoTime);
    this.roster = new AdaptiveHelperRoster(connection, maxWorkers - 1, ledger, this::forget);
    this.predictions = predictions;
    this.ledger = ledger;
    this.nanoTime = nanoTime;
    this.check = new ResultCheck(job.layout().target().baselineLoss());
    this.pace = new Pace(rules);
    pace.addSolo(job.startProgress().iteration() * rules.batchSize());
    this.gains = new HelperGains(rules.batchSize(), ledger);
    this.monitor = new SharingMonitor(pace, ledger, listener, nanoTime.getAsLong());
  }

  @Override
  public int serve(ParameterServer server) {
    for (int read = 0; read < MAX_MESSAGES_AT_ONCE; read++) {
      Optional<MessageEnvelope> envelope =
          connection.receive(step == null ? Duration.ZERO : step.timeToWait(nanoTime.getAsLong()));
      if (envelope.isEmpty()) {
        roster.removeSilent(nanoTime.getAsLong());
        break;
      }
      handle(envelope.get(), server);
    }
    if (step == null && suitsLargeSteps()) {
      changeToLargeSteps();
    }
    if (step == null || endLargeStep(step, server)) {
      roster.all().stream()
          .filter(helper -> helper.openTasks() == 0)
          .forEach(helper -> start(helper, server));
    }
    long now = nanoTime.getAsLong();
    monitor.oneTooMany(roster.all(), now).ifPresent(worker -> releaseUseless(worker, now));
    monitor.reportIfDue(roster.all(), now);
    return step == null
        ? roster.training().size()
        : (int) roster.all().stream().filter(RecruitedHelper::hasReplica).count();
  }

  private boolean suitsLargeSteps() {
    long ready = roster.all().stream().filter(each -> !each.holding().parts().isEmpty()).count();
    return 1 + ready >= LargeSteps.MIN_COMPUTERS
        && LargeSteps.suit(job.layout(), job.hyperparameters());
  }

  /** The attempt never changes back, because each change sends the whole network to all. */
  private void changeToLargeSteps() {
    roster.all().forEach(RecruitedHelper::reset);
    check.expectGradients();
    monitor.expectWaiting();
    step = newStep();
  }

  /** Takes the step if it is complete. Returns whether a new one begins. */
  private boolean endLargeStep(LargeStep current, ParameterServer server) {
    if (server.isInUse()) {
      if (!current.isComplete(server.gradient().items(), nanoTime.getAsLong())) {
        return false;
      }
      server.step();
    }
    step = newStep();
    return true;
  }

  private LargeStep newStep() {
    return new LargeStep(rules, shareOfStep(ledger.owner()).items(), nanoTime.getAsLong());
  }

  /** If few computers are left, the steps get smaller. */
  private Pace.TaskSize shareOfStep(String worker) {
    return pace.shareOfLargeStep(
        worker, Math.max(LargeSteps.MIN_COMPUTERS, 1 + roster.all().size()));
  }

  @Override
  public boolean takeLargeSteps() {
    return step != null;
  }

  private void handle(MessageEnvelope envelope, ParameterServer server) {
    if (envelope.message() instanceof HelperMessage.Available offer) {
      if (!server.canStep() && LargeSteps.areNeeded(job.layout(), job.hyperparameters())) {
        roster.limitTo(LargeSteps.MIN_COMPUTERS - 2);
      }
      roster
          .accept(offer, nanoTime.getAsLong())
          .filter(helper -> helper.openTasks() == 0)
          .ifPresent(helper -> connection.send(helper.worker(), partsToHold(helper)));
    } else if (envelope.message() instanceof HelperMessage.TaskResult result) {
      QuantizedDelta delta = new QuantizedDelta(envelope.payload());
      roster.find(result.worker()).ifPresent(helper -> merge(helper, result, delta, server));
    } else if (envelope.message() instanceof HelperMessage.Left left) {
      roster.remove(left.worker());
    }
  }

  private void merge(
      RecruitedHelper helper,
      HelperMessage.TaskResult result,
      QuantizedDelta delta,
      ParameterServer server) {
    String worker = helper.worker();
    long now = nanoTime.getAsLong();
    LocalTask task = helper.close(result, now).orElse(null);
    if (task == null) {
      return;
    }
    Optional<HelperReleaseReason> rejection =
        check.rejectionReason(task, result.metrics(), delta, server.parameters());
    if (rejection.isPresent()) {
      roster.release(worker, rejection.get(), now);
      return;
    }
    boolean counts = step == null || step.arrived(worker, now);
    double weight = pace.record(worker, counts ? result.report() : result.report().late());
    if (step == null) {
      server.merge(delta, weight, task.items(), result.metrics());
    } else if (counts) {
      server
          .gradient()
          .add(delta, check.weightOf(delta, task.items()), task.items(), result.metrics());
    }
    gains.addResult(worker, counts ? task.items() : 0);
    helper.megabits().ifPresent(megabits -> ledger.setBandwidth(worker, megabits));
    if (gains.isUseless(worker) && !monitor.isFetching(worker)) {
      releaseUseless(worker, now);
    } else if (step == null) {
      send(helper, nextTasks(helper, server), server);
    }
  }

  private void releaseUseless(String worker, long now) {
    boolean waits = pace.lossOf(worker) > 0.4 && !monitor.isOwnerOverloaded();
    roster.release(
        worker, waits ? HelperReleaseReason.SLOW_LINK : HelperReleaseReason.NO_GAIN, now);
  }

  /** Gives tasks to a helper without any, if it has the data. */
  private void start(RecruitedHelper helper, ParameterServer server) {
    if (!helper.holding().parts().isEmpty()) {
      List<LocalTask> tasks = nextTasks(helper, server);
      if (!tasks.isEmpty()) {
        send(helper, tasks, server);
      } else {
        gains.remove(helper.worker());
      }
    }
  }

  /** A helper that lacks data gets no task, but it needs new parameters to report its last one. */
  private void send(RecruitedHelper helper, List<LocalTask> tasks, ParameterServer server) {
    if (tasks.isEmpty()) {
      gains.remove(helper.worker());
    }
    int bits = roster.all().size() >= HELPERS_FOR_FEW_BITS || pace.isStretched() ? 2 : 4;
    if (step != null) {
      step.expect(helper.worker(), tasks.getFirst().items());
    }
    connection.send(
        helper.worker(), helper.assign(tasks, partsToHold(helper), server, bits, step != null));
    helper.sent(nanoTime.getAsLong());
  }

  private HelperMessage.HoldParts partsToHold(RecruitedHelper helper) {
    HelperMessage.HoldParts hold =
        parts().update(helper, expectedShare(helper.worker()), monitor.isLinkFree());
    monitor.setFetching(helper.worker(), !helper.holding().parts().containsAll(hold.parts()));
    return hold;
  }

  private List<LocalTask> nextTasks(RecruitedHelper helper, ParameterServer server) {
    List<LocalTask> tasks = new ArrayList<>();
    int wanted = step == null ? RecruitedHelper.OPEN_TASKS : 1;
    for (int open = helper.openTasks(); open < wanted; open++) {
      Pace.TaskSize size =
          step == null ? pace.sizeFor(helper.worker()) : shareOfStep(helper.worker());
      List<PartSpan> spans =
          parts().schedule().take(helper.worker(), helper.holding(), size.items());
      if (!spans.isEmpty()) {
        tasks.add(server.newTask(spans, size, open));
      }
    }
    return tasks;
  }

  /** Helpers that are not measured yet are expected to be as fast as the average. */
  private double expectedShare(String worker) {
    double all = 1.0 + roster.all().size();
    long measured =
        1 + roster.all().stream().filter(each -> pace.shareOf(each.worker()) > 0).count();
    return pace.shareOf(worker) == 0 ? 1 / all : pace.shareOf(worker) * measured / all;
  }

  private PartAssignment parts() {
    if (parts == null) {
      parts = new PartAssignment(job, predictions.testItems());
    }
    return parts;
  }

  private void forget(String worker) {
    Optional.ofNullable(step).ifPresent(current -> current.forget(worker));
    pace.remove(worker);
    gains.remove(worker);
    parts().remove(worker);
    monitor.setFetching(worker, false);
  }

  @Override
  public Pace.TaskSize ownTaskSize() {
    return step == null ? pace.sizeFor(ledger.owner()) : pace.gradientTask(step.nextOwnItems());
  }

  @Override
  public List<PartSpan> ownItems(int count) {
    return parts().schedule().take(count);
  }

  @Override
  public double ownTaskDone(OwnResult result) {
    check.addOwn(result);
    gains.addOwn(result.report());
    return pace.record(ledger.owner(), result.report());
  }

  @Override
  public void wholeBatchTrained(long nanos, boolean shared) {
    gains.addWholeBatch(nanos);
    if (!shared) {
      pace.addSolo(job.hyperparameters().batchSize());
      ledger.addWork(ledger.owner(), (double) nanos);
    }
  }

  @Override
  public void trainingEnded(FloatArray modelParameters, int epochs) {
    List<RecruitedHelper> measured =
        roster.all().stream().filter(helper -> pace.shareOf(helper.worker()) > 0).toList();
    predictions.request(measured, gains.soloNanos(1), modelParameters, epochs);
    roster.dismissAll();
  }

  @Override
  public KnownPredictions testPredictions() {
    return predictions::ofTest;
  }

  @Override
  public void close() {
    roster.dismissAll();
    connection.clear();
  }
}
