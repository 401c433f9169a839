package io.trainyard.desktop.shared.dataset;

import io.trainyard.client.DatasetsClient;
import io.trainyard.client.NewDataset;
import io.trainyard.client.TransferProgress;
import io.trainyard.contract.dataset.ChunkMap;
import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.UploadChange;
import io.trainyard.contract.dataset.UploadList;
import io.trainyard.contract.run.DatasetDefaultsView;
import io.trainyard.desktop.cluster.ClusterConnection;
import io.trainyard.desktop.kind.all.KindViews;
import java.util.List;
import java.util.stream.Stream;

/** The dataset calls of the cluster, which block. Tests override them. */
public class DatasetApi {
  private final ClusterConnection connection;

  public DatasetApi(ClusterConnection connection) {
    this.connection = connection;
  }

  public DatasetList list() {
    return client().list();
  }

  /** Lists the datasets, and also this one if it is an earlier version, which the list lacks. */
  public List<DatasetView> listWith(String wanted) {
    DatasetList list = list();
    return list.earlierVersions().containsValue(wanted)
        ? Stream.concat(list.datasets().stream(), Stream.of(find(wanted))).toList()
        : list.datasets();
  }

  public DatasetView find(String dataset) {
    return client().find(dataset);
  }

  public DatasetDefaultsView defaults(String dataset) {
    return client().defaults(dataset);
  }

  public ChunkMap chunks(String dataset) {
    return client().chunks(dataset);
  }

  public UploadList uploads() {
    return client().uploads();
  }

  /** Items of the dataset as they were in the files. */
  public SampleList samples(DatasetView dataset) {
    return KindViews.of(dataset.kind()).samples(client(), dataset);
  }

  public StagedUpload stage(NewDataset dataset, TransferProgress progress) {
    return client().stageOrAsk(dataset, progress);
  }

  /** Renames an upload or reads its files again with other options. */
  public StagedUpload change(String upload, UploadChange change) {
    return client().change(upload, change);
  }

  public StoreAnswer publish(String upload, boolean leaveOutFaults) {
    return client().publish(upload, leaveOutFaults);
  }

  public void discard(String upload) {
    client().discard(upload);
  }

  public void remove(String dataset) {
    client().remove(dataset);
  }

  private DatasetsClient client() {
    return connection.client().datasets();
  }
}
