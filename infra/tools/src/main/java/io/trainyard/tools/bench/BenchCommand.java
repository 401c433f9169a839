package io.trainyard.tools.bench;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.TerminalOutput;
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
    resourceBundle = "io.trainyard.tools.help")
public final class BenchCommand extends ClusterCommand {
  @Option(names = "--models", paramLabel = "TYPE", split = ",", defaultValue = "mlp,cnn,lstm")
  private List<String> models = List.of();

  @Option(names = "--quick")
  private boolean quick;

  @Option(names = "--dataset", paramLabel = "DATASET")
  private String dataset = TaskRequest.DEFAULT_DATASET;

  @Option(names = "--charts")
  private boolean charts;

  @Option(names = "--peer")
  private boolean peer;

  @Option(names = "--serve")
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
    List<ModelType> types = types();
    try (BenchSession session = new BenchSession(context, json)) {
      BenchReport report = new ClusterBenchmark(session, types, quick).run(dataset);
      TerminalOutput output = context.terminal();
      output.printResult(json, report, new BenchText(report).lines(output.style()));
      return ExitCode.OK;
    }
  }

  private int measureServing() throws IOException, InterruptedException {
    try (BenchSession session = new BenchSession(context, json)) {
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
    try (BenchSession session = new BenchSession(context, json)) {
      IdleWorker idleWorker =
          new IdleWorker(
              session.reader(), output.console().home(), context.cluster().runsEmbedded());
      PeerBenchReport report =
          new PeerBenchmark(session, program, idleWorker, quick).run(types, peak);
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
    return UsageException.ifRefused(
        () -> models.stream().map(String::strip).map(ModelType::parse).distinct().toList());
  }
}
