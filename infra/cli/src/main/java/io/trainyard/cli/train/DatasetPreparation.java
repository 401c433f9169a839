package io.trainyard.cli.train;

import io.trainyard.cli.dataset.DatasetStoreCall;
import io.trainyard.client.DatasetNames;
import io.trainyard.client.DatasetsClient;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.TaskRequest;

/** Makes sure that the requested dataset is stored before a run or a search is submitted. */
public record DatasetPreparation(DatasetsClient datasets, PreparationView view) {

  /**
   * Returns the name or complete id to train on. Stores MNIST if necessary; other datasets must
   * exist.
   */
  public String prepare(String wanted) throws InterruptedException {
    if (!wanted.equals(TaskRequest.DEFAULT_DATASET)) {
      DatasetView found = datasets.find(wanted);
      String name = DatasetNames.inFull(wanted, found);
      return found.hasName(name) ? name : found.id();
    }
    boolean present =
        datasets.list().datasets().stream().anyMatch(dataset -> dataset.hasName(wanted));
    return present ? wanted : storeMnist();
  }

  private String storeMnist() throws InterruptedException {
    view.step("Storing MNIST for the first time ...");
    try {
      StoreAnswer stored = new DatasetStoreCall(datasets, view::step).mnist();
      view.stored(stored);
      return stored.name();
    } catch (TrainyardException e) {
      if (e.code() != ErrorCode.MNIST_UNAVAILABLE) {
        throw e;
      }
      return storeSyntheticDigits(e);
    }
  }

  private String storeSyntheticDigits(TrainyardException why) throws InterruptedException {
    view.warning("MNIST is not available: " + why.problem().detail());
    view.warning(
        "This run trains on SYNTHETIC digits that Trainyard generates. Its accuracy does not apply"
            + " to MNIST.");
    StoreAnswer stored = new DatasetStoreCall(datasets, view::step).syntheticDigits();
    view.stored(stored);
    return stored.name();
  }
}
