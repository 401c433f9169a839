package io.trainyard.data.recording;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.recording.folder.TableArchive;
import io.trainyard.data.staging.CloseOnFailure;
import io.trainyard.data.staging.DatasetFile;
import java.io.IOException;
import java.util.Optional;

/** The recordings of all tables in an archive. */
public final class ArchiveTracks implements TrackFile {
  /** Up to this many files can be the splits of one dataset. */
  private static final int SPLIT_FILES = 3;

  private final TableArchive archive;
  private final RecordingContext context;

  ArchiveTracks(TableArchive archive, RecordingContext context) throws IOException {
    this.archive = CloseOnFailure.get(archive, archive::interpret);
    this.context = context;
  }

  @Override
  public void read(TrackSink sink) throws IOException {
    archive.note().ifPresent(sink::note);
    if (context.mayJoin()) {
      archive.doubt().ifPresent(sink::note);
    }
    archive.forEach(
        context.folder(),
        (file, place) -> {
          boolean many =
              archive.size() > SPLIT_FILES
                  || place.className().isPresent()
                  || context.model() != null;
          Optional<TrackFile> tracks = open(file, context.in(place, many), sink);
          if (tracks.isPresent()) {
            try (TrackFile open = tracks.get()) {
              open.read(sink);
            }
          }
        });
  }

  /** Among many files, one that is no table is a faulty item. A wrong option concerns them all. */
  private static Optional<TrackFile> open(
      DatasetFile file, RecordingContext context, TrackSink sink) throws IOException {
    try {
      return Optional.of(TrackFile.single(file, context));
    } catch (TrainyardException e) {
      if (!context.oneOfMany() || e.problem().field() != null) {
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
