package io.trainyard.node.http;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.EncoderList;
import io.trainyard.contract.encoder.EncoderView;
import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.node.service.Encoders;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

record FakeEncoders(FakeBackend backend) implements Encoders {
  @Override
  public List<EncoderView> list() {
    return backend.answer("encoders", Route.ENCODERS, EncoderList.class).encoders();
  }

  @Override
  public EncoderView find(Encoder encoder) {
    return backend.answer("encoder " + encoder.key(), Route.ENCODER, EncoderView.class);
  }

  @Override
  public EncoderView fetch(Encoder encoder) {
    return backend.answer("fetch " + encoder.key(), Route.ENCODER_FETCH, EncoderView.class);
  }

  @Override
  public EncoderView cancel(Encoder encoder) {
    return backend.answer("cancel " + encoder.key(), Route.ENCODER_CANCEL, EncoderView.class);
  }

  @Override
  public Optional<String> whyUnavailable(Encoder encoder) {
    return Optional.empty();
  }

  @Override
  public void store(WeightsFile file, Path content) throws IOException {
    backend.record("store " + file.name() + " " + Files.readString(content));
  }

  @Override
  public void copyTo(WeightsFile file, OutputStream out) throws IOException {
    backend.record("copy " + file.name());
    out.write(new byte[(int) file.bytes()]);
  }
}
