package io.trainyard.desktop.shared.dataset;

import io.trainyard.client.NewDataset;
import io.trainyard.client.TransferProgress;
import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.UploadChange;
import io.trainyard.contract.dataset.UploadList;
import io.trainyard.desktop.cluster.ClusterConnection;
import io.trainyard.desktop.kind.all.KindViews;

/** The dataset calls of the cluster, which block. Tests override them. */
public class DatasetApi {
  private final ClusterConnection clusterConnection;

  public DatasetApi(ClusterConnection clusterConnection) {
    this.clusterConnection = clusterConnection;
  }

  public DatasetList list() {
    return clusterConnection.client().datasets().list();
  }

  public UploadList uploads() {
    return clusterConnection.client().datasets().uploads();
  }

  /** Items of the dataset as they were in the files. */
  public SampleList samples(DatasetView dataset) {
    return KindViews.of(dataset.kind()).samples(clusterConnection.client().datasets(), dataset);
  }

  public StagedUpload stage(NewDataset dataset, TransferProgress progress) {
    return clusterConnection.client().datasets().stageOrAsk(dataset, progress);
  }

  /** Renames an upload or reads its files again with other options. */
  public StagedUpload change(String upload, UploadChange change) {
    return clusterConnection.client().datasets().change(upload, change);
  }

  public StoreAnswer publish(String upload, boolean leaveOutFaults) {
    return clusterConnection.client().datasets().publish(upload, leaveOutFaults);
  }

  public void discard(String upload) {
    clusterConnection.client().datasets().discard(upload);
  }

  public void remove(String dataset) {
    clusterConnection.client().datasets().remove(dataset);
  }
}
