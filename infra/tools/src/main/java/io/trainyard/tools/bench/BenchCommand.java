package io.trainyard.tools.bench;

import io.trainyard.cli.ClusterCommand;
import io.trainyard.cli.CommandContext;
import io.trainyard.cli.TerminalOutput;
import io.trainyard.cli.UsageException;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.localcluster.install.Installation;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code trainyard bench}: measures the cluster with short runs, which it cancels at its end. */
@Command(
    name = "bench",
    mixinStandardHelpOptions = true,
    description = {
      "Measure the performance of the cluster.",
      "It measures how fast the cluster stores and reads a dataset, starts runs, delivers live"
          + " metrics and trains models. It starts the cluster if necessary. Ctrl+C cancels the runs"
          + " that it submitted."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  trainyard bench",
      "  trainyard bench --models mlp,cnn --quick",
      "  trainyard bench --json > figures.json",
      "  trainyard bench --charts",
      "  trainyard bench --serve",
      "  ./trainyard bench --peer"
    })
public final class BenchCommand extends ClusterCommand {
  @Option(
      names = "--models",
      paramLabel = "TYPE",
      split = ",",
      defaultValue = "mlp,cnn,lstm",
      description = "The model types to train (default: mlp,cnn,lstm).")
  private List<String> models = List.of();

  @Option(
      names = "--quick",
      description = "Measure briefly: train each model for one epoch only, or predict fewer rows.")
  private boolean quick;

  @Option(
      names = "--dataset",
      paramLabel = "DATASET",
      description =
          "The dataset to train on (default: mnist, which is stored when it is first used).")
  private String dataset = TaskRequest.DEFAULT_DATASET;

  @Option(
      names = "--charts",
      description =
          "Measure the control center instead: its charts with a million points and five live"
              + " curves, and its table with 5,000 runs. This needs no cluster and no display.")
  private boolean charts;

  @Option(
      names = "--peer",
      description =
          "Compare with PyTorch instead: Trainyard with one and with all workers, and PyTorch with"
              + " one and with several threads, take turns training the same networks on MNIST. This"
              + " needs a clone of Trainyard's repository and Python 3.10 or later. The first time, it"
              + " downloads PyTorch (2.8 GB on Linux), unless TRAINYARD_PYTHON names a Python that"
              + " has it.")
  private boolean peer;

  @Option(
      names = "--serve",
      description =
          "Measure predictions instead: single rows and a file of a million rows, with the default model of a generated table. The dataset and the run bench-serve stay for the next time.")
  private boolean serve;

  public BenchCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (charts && peer) {
      throw new UsageException("--charts and --peer are separate measurements; choose one.");
    }
    if (serve && (charts || peer)) {
      throw new UsageException("--serve is a separate measurement; choose one.");
    }
    return serve
        ? measureServing()
        : charts ? charts() : peer ? compareWithPeer() : measureCluster();
  }

  private int measureCluster() throws InterruptedException {
    ClusterBenchmark.Plan plan = new ClusterBenchmark.Plan(types(), dataset, quick);
    try (BenchSession session = BenchSession.open(context, json)) {
      BenchReport report = new ClusterBenchmark(session, plan).run();
      TerminalOutput output = context.terminal();
      output.printResult(json, report, new BenchText(report).lines(output.style()));
      return ExitCode.OK;
    }
  }

  private int measureServing() throws IOException, InterruptedException {
    try (BenchSession session = BenchSession.open(context, json)) {
      ServingReport report = new ServingBenchmark(session, quick).run();
      context.terminal().printResult(json, report, report.lines(context.terminal().style()));
      return ExitCode.OK;
    }
  }

  private int compareWithPeer() throws IOException, InterruptedException {
    if (!dataset.equals(TaskRequest.DEFAULT_DATASET)) {
      throw new UsageException("--peer trains on MNIST and allows no --dataset.");
    }
    List<ModelType> types = types();
    TerminalOutput output = context.terminal();
    PeerProgram program =
        PeerProgram.find(Installation.find(), output.console().environment(), output::notice);
    // Before the cluster starts, whose first minute keeps the cores busy.
    output.notice("Measuring the peak of the matrix product ...");
    MatrixPeak peak = program.measurePeak(Machine.here().cores());
    try (BenchSession session = BenchSession.open(context, json)) {
      PeerBenchReport report = new PeerBenchmark(session, program, types, quick).run(peak);
      output.printResult(json, report, report.lines(output.style()));
      return ExitCode.OK;
    }
  }

  private int charts() throws InterruptedException {
    ChartBenchReport figures = ChartBenchReport.measure(Installation.find(), quick ? 3 : 10);
    context.terminal().printResult(json, figures, figures.lines(context.terminal().style()));
    return ExitCode.OK;
  }

  private List<ModelType> types() {
    try {
      return models.stream().map(String::strip).map(ModelType::parse).distinct().toList();
    } catch (TrainyardException e) {
      throw new UsageException(e.problem().detail(), e);
    }
  }
}
