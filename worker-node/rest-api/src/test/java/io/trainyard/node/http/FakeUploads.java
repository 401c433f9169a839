package io.trainyard.node.http;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.PublishRequest;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.UploadChange;
import io.trainyard.contract.dataset.UploadList;
import io.trainyard.node.service.DatasetUpload;
import io.trainyard.node.service.Uploads;
import java.util.Optional;

record FakeUploads(FakeBackend backend) implements Uploads {
  @Override
  public Optional<StagedUpload> staged(String id) {
    return Optional.empty();
  }

  @Override
  public StagedUpload stage(DatasetUpload upload) {
    return backend.answer(
        "stage " + FakeDatasets.describe(upload), Route.UPLOAD_STAGE, StagedUpload.class);
  }

  @Override
  public UploadList list() {
    return backend.answer("uploads", Route.UPLOADS, UploadList.class);
  }

  @Override
  public StagedUpload find(String id) {
    return backend.answer("upload " + id, Route.UPLOAD, StagedUpload.class);
  }

  @Override
  public StagedUpload change(String id, UploadChange change) {
    return backend.answer(
        "change " + id + " " + Json.text(change), Route.UPLOAD_CHANGE, StagedUpload.class);
  }

  @Override
  public StoreAnswer publish(String id, PublishRequest request) {
    String how = request.lenient() ? " without faults" : "";
    return backend.answer("publish " + id + how, Route.UPLOAD_PUBLISH, StoreAnswer.class);
  }

  @Override
  public void discard(String id) {
    backend.record("discard " + id);
  }
}
