package io.trainyard.node;

import static io.trainyard.node.time.CoalescingTask.repeat;

import com.sun.management.OperatingSystemMXBean;
import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.contract.topic.Topics;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.node.choice.ClusterResources;
import io.trainyard.node.choice.RunSettings;
import io.trainyard.node.config.NodeConfig;
import io.trainyard.node.dataset.DatasetsService;
import io.trainyard.node.health.HealthChecks;
import io.trainyard.node.history.DatasetNameCache;
import io.trainyard.node.history.RunFieldSearch;
import io.trainyard.node.history.TelemetryArchiver;
import io.trainyard.node.http.HttpLimits;
import io.trainyard.node.http.NodeServices;
import io.trainyard.node.http.WebServer;
import io.trainyard.node.master.BackgroundDatasetLookup;
import io.trainyard.node.master.CurrentResources;
import io.trainyard.node.master.MasterCore;
import io.trainyard.node.master.MasterDependencies;
import io.trainyard.node.master.MasterMeters;
import io.trainyard.node.master.ModelService;
import io.trainyard.node.master.NetworkFinder;
import io.trainyard.node.master.OnDemandResources;
import io.trainyard.node.master.RunService;
import io.trainyard.node.master.SearchService;
import io.trainyard.node.master.SubmissionService;
import io.trainyard.node.master.WorkerService;
import io.trainyard.node.master.assessment.AssessmentService;
import io.trainyard.node.master.assignment.DemandSignal;
import io.trainyard.node.master.assignment.WeightsReadiness;
import io.trainyard.node.master.weights.WeightsService;
import io.trainyard.node.messaging.HeartbeatReader;
import io.trainyard.node.messaging.RecordSender;
import io.trainyard.node.metrics.LoadMeter;
import io.trainyard.node.monitor.Monitor;
import io.trainyard.node.monitor.Observer;
import io.trainyard.node.script.RankGroups;
import io.trainyard.node.script.ScriptArchives;
import io.trainyard.node.script.ScriptResumes;
import io.trainyard.node.script.ScriptService;
import io.trainyard.node.script.ScriptTelemetry;
import io.trainyard.node.script.ScriptTracker;
import io.trainyard.node.script.StoredScriptTelemetry;
import io.trainyard.node.service.Datasets;
import io.trainyard.node.service.HealthProbe;
import io.trainyard.node.service.Series;
import io.trainyard.node.service.Workers;
import io.trainyard.node.team.Actions;
import io.trainyard.node.team.People;
import io.trainyard.node.team.Permissions;
import io.trainyard.node.team.StorageLimit;
import io.trainyard.node.team.TokenRows;
import io.trainyard.node.team.TokenService;
import io.trainyard.node.time.CoalescingTask;
import io.trainyard.node.time.SystemScheduler;
import io.trainyard.store.log.Partition;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;

/** Creates and connects the parts of a master. */
final class MasterNode {
  private static final Duration TASK_DELIVERY_TIMEOUT = Duration.ofSeconds(8);
  private static final Duration PROBE_DELIVERY_TIMEOUT = Duration.ofSeconds(4);
  private static final Duration TICK_INTERVAL = Duration.ofMillis(250);
  private static final Duration WORKER_START_INTERVAL = Duration.ofMinutes(1);

  /** Late enough not to slow down the start, but before most users stop a local cluster again. */
  private static final Duration FIRST_WORKER_START_DELAY = Duration.ofSeconds(10);

  private final NodeConfig config;
  private final NodeResources nodeResources;
  private final NodeInfrastructure shared;
  private final ScheduledExecutorService masterThread;
  private final SystemScheduler timer;
  private final ExecutorService ingestThreads;
  private volatile Runnable requestTick = () -> {};

  private MasterNode(NodeConfig config, NodeResources nodeResources) {
    this.config = config;
    this.nodeResources = nodeResources;
    this.shared = NodeInfrastructure.open(config, nodeResources);
    this.masterThread = nodeResources.scheduler("master");
    this.timer = nodeResources.closeLater("timer", new SystemScheduler("master-timer"));
    this.ingestThreads = nodeResources.threads("ingest", 2);
  }

  static void start(NodeConfig config, String version, NodeResources nodeResources) {
    MasterNode master = new MasterNode(config, nodeResources);
    master.shared.stores().createTables();
    master.startServices(version);
  }

  private void startServices(String version) {
    MasterStores stores = new MasterStores(config, nodeResources, shared);
    TokenRows tokens = stores.startTokens();
    // The monitor needs the workers, which need the datasets.
    CompletableFuture<Actions> actions = new CompletableFuture<>();
    StorageLimit storage =
        new StorageLimit(
            new People(tokens),
            stores.catalog()::list,
            shared.journal()::registry,
            (code, person, subject) -> actions.join().record(code, person, subject));
    DatasetsService datasets = stores.datasets(storage);
    shared.startJournal();
    TelemetryArchiver archiver = stores.startTelemetryArchiver();
    MasterHistory history = stores.history(archiver);

    WeightsService encoders = stores.encoders();
    DemandSignal demand =
        new DemandSignal(config.demandFile(), datasets.uploads()::countUses, timer);
    MasterCore core = core(datasets, encoders.readiness(), demand);
    Workers workers = new WorkerService(shared.journal(), core);
    Monitor monitor =
        new Monitor(
            config,
            config.computer().map(this::computer),
            workers,
            shared.journal()::registry,
            shared.clock());
    actions.complete(monitor);
    startCore(core, demand, monitor);
    AssessmentService assessments =
        new AssessmentService(
            shared.journal()::registry,
            shared.blobs()::copyTo,
            datasets::items,
            id -> datasets.find(id).warnings(),
            stores::versions);
    ModelService models = stores.models(assessments);
    stores.startMaintenance(datasets, models);
    RunSettings settings =
        new RunSettings(
            resources(new CurrentResources(core.workers(), encoders, shared.journal()::registry)));
    SubmissionService submissions =
        new SubmissionService(shared.journal(), datasets, settings, timer);
    ScriptTelemetry telemetry =
        new StoredScriptTelemetry(
            shared.log(),
            sender("scripts", StoredScriptTelemetry.TIMEOUT),
            archiver,
            history.samples(),
            history.table());
    Series series = stores.startSeries(history, telemetry::awaitHistory);
    ScriptTracker scripts = startScripts(telemetry);
    RunService runs =
        new RunService(
            shared.journal(),
            submissions,
            core.workers(),
            core.waitReasons(),
            history,
            models,
            new NetworkFinder(datasets, shared.blobs()::copyTo),
            scripts,
            new RunFieldSearch(series, new DatasetNameCache(datasets, shared.clock())));
    HealthProbe health =
        shared.health(
            config,
            version,
            HealthChecks.workers(
                core.workers()::countUp, core.workers()::taskPartitions, demand::isMetInTime),
            nodeResources);
    ScriptArchives archives = new ScriptArchives(shared.blobs(), storage, shared.clock());
    ScriptResumes resumes = new ScriptResumes(shared.journal(), scripts, core.workers()::isUp);
    NodeServices services =
        new NodeServices.MasterServices(
            health,
            shared.kafkaStatus(),
            shared.liveStream(),
            runs,
            new SearchService(
                shared.journal(),
                datasets,
                settings,
                runs::explanation,
                runs::remove,
                archives::checked,
                shared.clock()),
            datasets,
            datasets.uploads(),
            models,
            stores.predictions(),
            assessments,
            encoders,
            workers,
            stores.auditor(runs),
            stores.recovery(datasets),
            new MasterTransfers(shared, history, stores.catalog(), datasets, version),
            new TokenService(tokens),
            new Permissions(storage, datasets, datasets.uploads()),
            monitor,
            stores.storage(),
            new ScriptService(
                shared.journal(),
                submissions,
                runs,
                scripts,
                telemetry,
                shared.blobs(),
                archives,
                resumes,
                startRanks(resumes, telemetry, core)),
            series);
    nodeResources.closeLater(
        "rest", WebServer.start(config, version, services, shared.meters(), HttpLimits.DEFAULTS));
    startMonitor(monitor, health, workers);
  }

  private ScriptTracker startScripts(ScriptTelemetry telemetry) {
    ScriptTracker scripts = new ScriptTracker(shared.journal(), telemetry, shared.clock());
    Duration pause = ScriptLimits.HEARTBEAT;
    repeat(nodeResources.scheduler("script checks"), pause, pause, scripts::check);
    return scripts;
  }

  private RankGroups startRanks(ScriptResumes resumes, ScriptTelemetry telemetry, MasterCore core) {
    RankGroups groups =
        new RankGroups(
            resumes,
            telemetry,
            run -> core.waitReasons().countAbleWorkers(run, shared.journal().registry()),
            config.embeddedDir().isPresent(),
            shared.clock());
    Duration pause = Duration.ofSeconds(1);
    repeat(nodeResources.scheduler("rank checks"), pause, pause, groups::check);
    return groups;
  }

  private Computer computer(String name) {
    long memory =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    return new Computer(
        name,
        Runtime.getRuntime().availableProcessors(),
        memory,
        null,
        ComputeThreads.shared().limit(),
        null,
        null,
        null);
  }

  private void startMonitor(Monitor monitor, HealthProbe health, Workers workers) {
    ScheduledExecutorService thread = nodeResources.scheduler("monitor");
    // The supervisor reports the master's memory.
    LoadMeter load = LoadMeter.start(thread, config.dataDir(), () -> 0);
    nodeResources
        .closeLater("monitor files", monitor)
        .start(
            new Observer(health, workers, load, shared.meters(), config.home(), shared.clock()),
            thread);
  }

  private ClusterResources resources(ClusterResources current) {
    return config.demandFile().isPresent()
        ? new OnDemandResources(current, config.threads().orElseGet(DefaultThreads::ofThisProcess))
        : current;
  }

  /** Call after the replay: attempts owned by then were claimed before this process started. */
  private MasterCore core(Datasets datasets, WeightsReadiness weights, DemandSignal demand) {
    RecordSender tasks = sender("tasks", TASK_DELIVERY_TIMEOUT);
    RecordSender probes = sender("probes", PROBE_DELIVERY_TIMEOUT);
    String masterId = config.nodeId() + "-" + UUID.randomUUID();
    MasterDependencies dependencies =
        new MasterDependencies(
            shared.journal(),
            timer,
            (partition, task) ->
                tasks.send(new Partition(Topics.TASKS, partition), task.runId(), task),
            (id, number, offset) ->
                probes.send(
                    Partition.HEARTBEATS,
                    id,
                    new Heartbeat.Probe(id, number, offset, shared.clock().instant())),
            new BackgroundDatasetLookup(datasets, this::lookUpAndTick, timer),
            weights,
            () -> ThreadLocalRandom.current().nextDouble(),
            demand::isMetInTime);
    return new MasterCore(masterId, dependencies);
  }

  /** Ticks right after the look-up, so that a queued run need not wait for the regular tick. */
  private void lookUpAndTick(Runnable lookUp) {
    ingestThreads.execute(() -> {
      lookUp.run();
      requestTick.run();
    });
  }

  private RecordSender sender(String purpose, Duration delivery) {
    return nodeResources.closeLater(purpose, new RecordSender(shared.log(), purpose, delivery));
  }

  /** Every call to the core runs on the master thread. */
  private void startCore(MasterCore core, DemandSignal demand, Monitor monitor) {
    CoalescingTask tickTask =
        new CoalescingTask(
            masterThread,
            () -> {
              core.tick();
              demand.update(shared.journal().registry(), core.workers().countUp());
            });
    requestTick = tickTask::runSoon;
    shared
        .journal()
        .listen(new MasterMeters(shared.meters(), shared.journal(), shared.journal()::lag, core));
    shared
        .journal()
        .listen((entry, decision, registry) ->
            tickTask.runAfter(() -> core.onJournalEntry(entry, decision, registry)));
    HeartbeatReader heartbeats =
        new HeartbeatReader(
            shared.log(),
            (heartbeat, at) -> {
              tickTask.runAfter(() -> core.onHeartbeat(heartbeat, at));
              monitor.onHeartbeat(heartbeat, at);
            });
    nodeResources.closeLater("heartbeats", heartbeats).start();
    repeat(masterThread, TICK_INTERVAL, TICK_INTERVAL, tickTask::runNow);
    repeat(
        masterThread,
        FIRST_WORKER_START_DELAY,
        WORKER_START_INTERVAL,
        () -> {
          var _ = shared.journal().saveWorkerStart();
        });
  }
}
