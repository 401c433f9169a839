package io.trainyard.data.extension.sound;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.LeftOutFiles;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.extension.sound.file.SoundFile;
import io.trainyard.data.extension.sound.file.UnreadableSoundException;
import io.trainyard.data.folder.FileStaging;
import io.trainyard.data.folder.LabelledArchive;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.system.file.PatientFiles;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.commons.io.function.IOConsumer;
import org.apache.commons.io.function.IOSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the clips of an upload on all free threads, each into a temporary file. They wait there
 * until all lengths are known, from which the length of the items follows. Not thread-safe.
 */
final class DecodedClips implements Closeable {
  private static final int MAX_THREADS = 64;

  private final Upload upload;
  private final List<Decoding> all = new ArrayList<>();
  private final List<Decoding> readable = new ArrayList<>();
  private final AtomicLong bytes = new AtomicLong();
  private final FileStaging files;

  /** One thread fills it. */
  private final class Decoding {
    private final ArchivePath path;
    private final SplitAndClass place;
    private final IOSupplier<InputStream> source;
    private final Path file;
    private int samples;
    private float peak;
    private boolean complete;
    private @Nullable String fault;

    Decoding(ArchivePath path, SplitAndClass place, IOSupplier<InputStream> source)
        throws IOException {
      this.path = path;
      this.place = place;
      this.source = source;
      this.file = Files.createTempFile(upload.folder(), "clip-", ".staged");
    }

    Decoding run() throws IOException {
      try (OutputStream out = Files.newOutputStream(file)) {
        complete = SoundFile.read(source, SoundPreparation.RATE, piece -> write(piece, out));
        ClipWindows.checkLength(samples);
      } catch (UnreadableSoundException e) {
        fault = e.getMessage();
      }
      return this;
    }

    private void write(float[] piece, OutputStream out) throws IOException {
      ByteBuffer stored = ByteBuffer.allocate(piece.length * Float.BYTES);
      long before = bytes.getAndAdd(stored.capacity());
      upload.limits().check(before, before + stored.capacity());
      stored.asFloatBuffer().put(piece);
      out.write(stored.array());
      samples += piece.length;
      peak = Math.max(peak, ClipWindows.peak(piece));
    }
  }

  DecodedClips(Upload upload, FileStaging files) {
    this.files = files;
    this.upload = upload;
  }

  /** Throws INVALID_DATASET unless some clips have labels and can be read. */
  void read() throws IOException {
    read(upload.file(), null);
    if (upload.test().isPresent()) {
      read(
          upload.test().get(),
          all.stream().flatMap(clip -> clip.place.className().stream()).distinct().toList());
    }
    LeftOutFiles cutOff = new LeftOutFiles();
    for (Decoding clip : all) {
      if (clip.fault != null) {
        files.faults().add(DatasetFault.ofFile(clip.path.toString(), clip.fault));
      } else {
        readable.add(clip);
        if (!clip.complete) {
          cutOff.add(clip.path);
        }
      }
    }
    if (cutOff.count() > 0) {
      files
          .notes()
          .add(ImportNote.CLIPS_CUT_OFF.sentence(cutOff.count(), readable.size(), cutOff.first()));
    }
    if (readable.isEmpty()) {
      throw files.noneReadable("clips");
    }
  }

  /** Takes the classes of the training clips if these are the test clips. */
  private void read(DatasetFile file, @Nullable List<String> classes) throws IOException {
    try (LabelledArchive archive = files.open(file, ClipFiles.kindIn(file), classes)) {
      int first = all.size();
      files
          .notes()
          .addAll(
              archive.forEach((path, place, entry) ->
                  all.add(new Decoding(path, place, () -> archive.zip().open(entry)))));
      List<Decoding> added = all.subList(first, all.size());
      ComputeThreads.shared().mapUntilInterrupted(added, MAX_THREADS, Decoding::run);
    }
  }

  List<Clip> clips() {
    return readable.stream()
        .map(clip ->
            new Clip(
                clip.path,
                clip.place.split(),
                clip.place.className().orElseThrow(),
                clip.place.group(),
                clip.samples,
                clip.peak))
        .toList();
  }

  /** Passes on the samples of one of the {@link #clips}, once. The last piece can be shorter. */
  void take(int clip, int length, IOConsumer<float[]> pieces) throws IOException {
    Path file = readable.get(clip).file;
    try (InputStream in = Files.newInputStream(file)) {
      for (int left = readable.get(clip).samples; left > 0; left -= length) {
        float[] piece = new float[Math.min(left, length)];
        ByteBuffer.wrap(in.readNBytes(piece.length * Float.BYTES)).asFloatBuffer().get(piece);
        pieces.accept(piece);
      }
    }
    PatientFiles.delete(file);
  }

  @Override
  public void close() throws IOException {
    for (Decoding clip : all) {
      PatientFiles.delete(clip.file);
    }
  }
}
