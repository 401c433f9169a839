package io.trainyard.data.recording;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.recording.folder.TableArchive;
import io.trainyard.data.staging.DatasetFile;
import java.io.IOException;
import java.util.Optional;

/** The recordings of all tables in an archive. */
public final class ArchiveTracks implements TrackFile {
  /** So many files can be the splits of one dataset. */
  private static final int SPLIT_FILES = 3;

  private final TableArchive archive;
  private final Reading reading;

  ArchiveTracks(TableArchive archive, Reading reading) throws IOException {
    try {
      this.archive = archive.interpret();
    } catch (RuntimeException e) {
      archive.close();
      throw e;
    }
    this.reading = reading;
  }

  @Override
  public void read(TrackSink sink) throws IOException {
    archive.note().ifPresent(sink::note);
    if (reading.mayJoin()) {
      archive.doubt().ifPresent(sink::note);
    }
    archive.forEach(
        reading.folder(),
        (file, place) -> {
          boolean many =
              archive.size() > SPLIT_FILES
                  || place.className().isPresent()
                  || reading.model() != null;
          Optional<TrackFile> tracks = open(file, reading.in(place, many), sink);
          if (tracks.isPresent()) {
            try (TrackFile open = tracks.get()) {
              open.read(sink);
            }
          }
        });
  }

  /** Among many files, one that is no table is a faulty item. A wrong option concerns them all. */
  private static Optional<TrackFile> open(DatasetFile file, Reading reading, TrackSink sink)
      throws IOException {
    try {
      return Optional.of(TrackFile.single(file, reading));
    } catch (TrainyardException e) {
      if (!reading.oneOfMany() || e.problem().field() != null) {
        throw e;
      }
      sink.fault(fault(file.name(), e));
      return Optional.empty();
    }
  }

  public static DatasetFault fault(String file, TrainyardException refusal) {
    String sentence = refusal.problem().detail().replaceFirst("\\.$", "");
    return DatasetFault.ofFile(
        file, sentence.startsWith(file) ? sentence.substring(file.length()).strip() : sentence);
  }

  @Override
  public void close() throws IOException {
    archive.close();
  }
}
