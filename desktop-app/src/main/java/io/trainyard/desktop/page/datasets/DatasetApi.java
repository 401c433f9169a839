package io.trainyard.desktop.page.datasets;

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
class DatasetApi {
  private final ClusterConnection clusterConnection;

  DatasetApi(ClusterConnection clusterConnection) {
    this.clusterConnection = clusterConnection;
  }

  DatasetList list() {
    return clusterConnection.client().datasets().list();
  }

  UploadList uploads() {
    return clusterConnection.client().datasets().uploads();
  }

  /** Items of the dataset as they were in the files. */
  SampleList samples(DatasetView dataset) {
    return KindViews.of(dataset.kind()).samples(clusterConnection.client().datasets(), dataset);
  }

  StagedUpload stage(NewDataset dataset, TransferProgress progress) {
    return clusterConnection.client().datasets().stageOrAsk(dataset, progress);
  }

  /** Renames an upload or reads its files again with other options. */
  StagedUpload change(String upload, UploadChange change) {
    return clusterConnection.client().datasets().change(upload, change);
  }

  StoreAnswer publish(String upload, boolean leaveOutFaults) {
    return clusterConnection.client().datasets().publish(upload, leaveOutFaults);
  }

  void discard(String upload) {
    clusterConnection.client().datasets().discard(upload);
  }

  void remove(String dataset) {
    clusterConnection.client().datasets().remove(dataset);
  }
}
