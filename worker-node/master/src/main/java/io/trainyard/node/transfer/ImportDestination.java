package io.trainyard.node.transfer;

import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.node.dataset.ImportableDataset;
import io.trainyard.store.blob.BlobContent;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.table.MediaTable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Stores imported data. Blocking; all methods are idempotent. */
public interface ImportDestination {
  StoreAnswer importDataset(ImportableDataset dataset);

  void put(BlobKind kind, ByteBuffer bytes, String runId);

  List<WeightsFile> missingWeights(Encoder encoder);

  void putWeights(WeightsFile file, BlobContent content) throws IOException;

  void appendMetrics(List<Metric> metrics);

  void appendLogs(List<LogLine> lines);

  MediaTable media();

  void removeHistory(String runId);
}
