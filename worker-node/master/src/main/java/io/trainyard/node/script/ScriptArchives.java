package io.trainyard.node.script;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.script.ScriptArchive;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.team.Person;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.Search;
import io.trainyard.node.team.StorageLimit;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.BlobStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the folders and the data of queued scripts. Everyone can read their hashes in the runs, so
 * a job may name only what its own person has sent. Blocking; thread-safe.
 */
public final class ScriptArchives {
  /** The garbage collector leaves a new blob alone for this long. */
  private static final Duration RECENT = Duration.ofHours(1);

  private final Map<Upload, Instant> recent = new ConcurrentHashMap<>();
  private final BlobStore blobs;
  private final StorageLimit storage;
  private final Clock clock;

  private record Upload(@Nullable String person, ScriptArchive archive) {}

  public ScriptArchives(BlobStore blobs, StorageLimit storage, Clock clock) {
    this.blobs = blobs;
    this.storage = storage;
    this.clock = clock;
  }

  ScriptArchive store(Path zip, Person person) throws IOException {
    requireZip(zip);
    long bytes = Files.size(zip);
    Set<String> counted = named(person.submitter());
    long uncounted =
        recent(person.submitter())
            .filter(archive -> !counted.contains(archive.id()))
            .mapToLong(ScriptArchive::bytes)
            .sum();
    storage.checkRoomFor(person, uncounted + bytes);
    // Several runs can share it, so it goes once none of them is left.
    Map<String, String> whenUnused = Map.of(BlobRecord.DISCARDED, clock.instant().toString());
    String id = blobs.putVerified(BlobKind.MANIFEST, out -> Files.copy(zip, out), whenUnused).id();
    ScriptArchive stored = new ScriptArchive(id, bytes);
    recent.put(new Upload(person.submitter(), stored), clock.instant());
    return stored;
  }

  void checkRoomFor(Run run, String name, long bytes) {
    storage.checkRoomFor(run, name, bytes);
  }

  /** Only a worker unpacks it, which checks the entries. */
  private static void requireZip(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      if (in.read() != 'P' || in.read() != 'K') {
        throw new TrainyardException(ErrorCode.INVALID_REQUEST, "The body must be a zip file.");
      }
    }
  }

  /** The answer is the same for an archive of somebody else as for none. */
  ScriptArchive require(String id, @Nullable String person) {
    boolean own =
        recent(person).anyMatch(archive -> archive.id().equals(id)) || named(person).contains(id);
    return (own ? blobs.find(id) : Optional.<BlobRecord>empty())
        .filter(blob -> !blob.isDamaged())
        .map(blob -> new ScriptArchive(id, blob.rawBytes()))
        .orElseThrow(() ->
            new TrainyardException(
                ErrorCode.NOT_FOUND,
                "The archive " + Words.printable(id) + " is unknown; please send it again."));
  }

  /** Returns the request with the true sizes of its archives. */
  public ScriptRequest checked(ScriptRequest request, @Nullable String person) {
    ScriptSpec spec = request.script();
    ScriptJob job = spec.job();
    if (job == null) {
      return request;
    }
    Map<String, Long> bytes = new HashMap<>();
    job.archives().forEach(id -> bytes.put(id, require(id, person).bytes()));
    // Names and headers can make a zip file larger than its content.
    if (bytes.getOrDefault(job.folder(), 0L) > 2 * ScriptLimits.MAX_FOLDER_BYTES) {
      throw new TrainyardException(
          ErrorCode.BODY_TOO_LARGE, "The folder of a script can have at most 200 MB.");
    }
    ScriptJob sized =
        new ScriptJob(
            job.folder(), job.data(), job.gpus(), job.dataPath(), bytes, job.env(), job.ranks());
    return new ScriptRequest(spec.withJob(sized), request.name(), request.tags());
  }

  private Stream<ScriptArchive> recent(@Nullable String person) {
    Instant since = clock.instant().minus(RECENT);
    recent.values().removeIf(since::isAfter);
    return recent.keySet().stream()
        .filter(upload -> Objects.equals(upload.person(), person))
        .map(Upload::archive);
  }

  /** An imported run proves nothing, because its file can name any hash. */
  private Set<String> named(@Nullable String person) {
    RunRegistry registry = storage.registry().get();
    Stream<String> ofSearches =
        registry.searches().active().stream()
            .filter(search -> Objects.equals(search.spec().run().submittedBy(), person))
            .flatMap(Search::archives);
    Stream<String> ofRuns =
        registry.runs().values().stream()
            .filter(run -> run.submission().origin() == null)
            .filter(run -> Objects.equals(run.spec().submittedBy(), person))
            .flatMap(run -> run.job().stream())
            .flatMap(ScriptJob::archives);
    return Stream.concat(ofRuns, ofSearches).collect(Collectors.toSet());
  }
}
