package io.trainyard.client;

import io.trainyard.client.http.Call;
import io.trainyard.client.http.Calls;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.encoder.EncoderList;
import io.trainyard.contract.encoder.EncoderView;
import io.trainyard.contract.encoder.WeightsFile;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Requests about pretrained encoders, which they name as the hyperparameter {@code encoder} does.
 * Blocking; thread-safe; failures are TrainyardExceptions.
 */
public final class EncodersClient {
  private static final Duration UPLOADING = Duration.ofHours(6);

  private final Calls calls;

  EncodersClient(Calls calls) {
    this.calls = calls;
  }

  public EncoderList list() {
    return calls.json(Call.of(Route.ENCODERS), EncoderList.class);
  }

  public EncoderView find(String encoder) {
    return calls.json(Call.of(Route.ENCODER, encoder), EncoderView.class);
  }

  /** Lets the master fetch the weights, and returns at once; {@link #find} shows the progress. */
  public EncoderView fetch(String encoder) {
    return calls.json(Call.of(Route.ENCODER_FETCH, encoder).asRepeatable(), EncoderView.class);
  }

  /** Ends the download of the weights. Runs that wait for them fail. */
  public EncoderView cancel(String encoder) {
    return calls.json(Call.of(Route.ENCODER_CANCEL, encoder).asRepeatable(), EncoderView.class);
  }

  /** Sends a local copy of one of the encoder's files; the master checks its hash. */
  public EncoderView upload(
      String encoder, WeightsFile file, Path copy, TransferProgress progress) {

    Call call = Call.of(Route.ENCODER_FILE_STORE, encoder, file.name()).file(copy, progress);
    return calls.json(call.asRepeatable().within(UPLOADING), EncoderView.class);
  }

  /** Saves a stored file. The target is created or replaced only if the hash is right. */
  public void download(String encoder, WeightsFile file, Path target, TransferProgress progress) {
    Call call = Call.of(Route.ENCODER_FILE, encoder, file.name());
    String mismatch = "The downloaded bytes are not those of " + file.name();
    new FileDownload(calls, call, FileDownload.Check.hashIs(file.sha256(), mismatch), progress)
        .saveTo(target);
  }
}
