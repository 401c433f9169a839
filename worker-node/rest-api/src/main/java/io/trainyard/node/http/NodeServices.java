package io.trainyard.node.http;

import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.node.service.Assessments;
import io.trainyard.node.service.Audits;
import io.trainyard.node.service.ClusterImportExport;
import io.trainyard.node.service.Datasets;
import io.trainyard.node.service.Encoders;
import io.trainyard.node.service.EventStreams;
import io.trainyard.node.service.HealthProbe;
import io.trainyard.node.service.KafkaDiagnostics;
import io.trainyard.node.service.Models;
import io.trainyard.node.service.Monitoring;
import io.trainyard.node.service.Predictor;
import io.trainyard.node.service.Recovery;
import io.trainyard.node.service.Runs;
import io.trainyard.node.service.Scripts;
import io.trainyard.node.service.Searches;
import io.trainyard.node.service.Series;
import io.trainyard.node.service.Storage;
import io.trainyard.node.service.Tokens;
import io.trainyard.node.service.Uploads;
import io.trainyard.node.service.Workers;
import io.trainyard.node.team.Permissions;
import java.util.function.Supplier;

/** The services behind the routes of a node. */
public sealed interface NodeServices {
  HealthProbe health();

  KafkaDiagnostics kafka();

  EventStreams streams();

  record MasterServices(
      HealthProbe health,
      KafkaDiagnostics kafka,
      EventStreams streams,
      Runs runs,
      Searches searches,
      Datasets datasets,
      Uploads uploads,
      Models models,
      Predictor predictor,
      Assessments assessments,
      Encoders encoders,
      Workers workers,
      Audits audits,
      Recovery recovery,
      ClusterImportExport transfers,
      Tokens tokens,
      Permissions permissions,
      Monitoring monitoring,
      Storage storage,
      Scripts scripts,
      Series series)
      implements NodeServices {}

  /** The services of a worker. It forwards all other requests to a master. */
  record WorkerServices(
      HealthProbe health, KafkaDiagnostics kafka, EventStreams streams, Supplier<WorkerView> status)
      implements NodeServices {}
}
