package io.trainyard.store.blob;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GarbageCollectionPlanTest {
  private static final Instant NOON = Instant.parse("2026-11-24T12:00:00Z");

  private final DroppedCheckpoints dropped = new DroppedCheckpoints();
  private final BlobRetention retention =
      new BlobRetention(dropped, new NamedRuns(), Duration.ofMinutes(30));

  private static TimestampedBlobRecord blob(String id, Duration age) {
    return new TimestampedBlobRecord(record(id, age, Map.of()), 1);
  }

  private static TimestampedBlobRecord noticed(String id, Duration age, Duration ago) {
    return new TimestampedBlobRecord(
        record(id, age, Map.of(BlobRecord.UNREFERENCED_SINCE, NOON.minus(ago).toString())), 1);
  }

  private static BlobRecord record(String id, Duration age, Map<String, String> attributes) {
    return new BlobRecord(
            id, BlobKind.MODEL, BlobCompression.NONE, 1, 1, 1, false, NOON.minus(age), attributes)
        .withAttribute("run", "ended");
  }

  @Test
  void onlyWhatWasGivenUpAndHasNoReferenceAwaitsItsDeletion() {
    BlobRecord givenUp = record("a", Duration.ZERO, Map.of());
    BlobRecord referenced = record("b", Duration.ZERO, Map.of());
    BlobRecord withoutOwner = givenUp.withAttribute("run", null);

    assertThat(List.of(givenUp, referenced, withoutOwner))
        .filteredOn(retention.awaitingDeletion(List.of(() -> Set.of("b"))))
        .containsExactly(givenUp);
  }

  @Test
  void doesNothingWithReferencedBlobs() {
    TimestampedBlobRecord old = blob("a", Duration.ofDays(30));

    GarbageCollectionPlan plan =
        GarbageCollectionPlan.of(List.of(old), Set.of("a"), retention, NOON);

    assertThat(plan).isEqualTo(new GarbageCollectionPlan(List.of(), List.of(), List.of()));
  }

  @Test
  void marksAnUnreferencedBlobBeforeItIsDeleted() {
    TimestampedBlobRecord old = blob("a", Duration.ofDays(30));

    GarbageCollectionPlan plan = GarbageCollectionPlan.of(List.of(old), Set.of(), retention, NOON);

    assertThat(plan).isEqualTo(new GarbageCollectionPlan(List.of(old), List.of(), List.of()));
  }

  @Test
  void doesNotMarkABlobInItsFirstHour() {
    TimestampedBlobRecord young = blob("a", Duration.ofHours(1).minusSeconds(1));

    assertThat(GarbageCollectionPlan.of(List.of(young), Set.of(), retention, NOON).mark())
        .isEmpty();
    assertThat(
            GarbageCollectionPlan.of(List.of(young), Set.of(), retention, NOON.plusSeconds(1))
                .mark())
        .containsExactly(young);
  }

  @ParameterizedTest
  @CsvSource({"24, 24, true", "23, 24, false", "24, 23, false", "100, 1, false", "-2, 48, false"})
  void deletesABlobThatWasNeitherReferencedNorStoredForADay(
      int noticedHours, int storedHours, boolean swept) {
    TimestampedBlobRecord blob =
        noticed("a", Duration.ofHours(storedHours), Duration.ofHours(noticedHours));

    assertThat(
            GarbageCollectionPlan.of(List.of(blob), Set.of(), retention, NOON)
                .delete()
                .contains(blob))
        .isEqualTo(swept);
  }

  @Test
  void unmarksABlobThatIsReferencedAgain() {
    TimestampedBlobRecord back = noticed("a", Duration.ofDays(30), Duration.ofDays(2));

    GarbageCollectionPlan plan =
        GarbageCollectionPlan.of(List.of(back), Set.of("a"), retention, NOON);

    assertThat(plan).isEqualTo(new GarbageCollectionPlan(List.of(), List.of(), List.of(back)));
  }

  @ParameterizedTest
  @CsvSource({
    "CHECKPOINT, active, 1, true, 5",
    // An ended run has kept it.
    "CHECKPOINT, ended, 1, false, 1440",
    // An import has stored the same bytes.
    "CHECKPOINT, ended, , true, 1440",
    "MODEL, ended, 1, true, 1440",
    "CHECKPOINT, deleted, 1, false, 30",
    "MODEL, deleted, , false, 30"
  })
  void deletesAFileOfARunAfterItsOwnRetention(
      BlobKind kind, String run, @Nullable String attempt, boolean isDropped, int minutes) {
    Map<String, String> attributes = new HashMap<>(Map.of("run", run));
    attributes.put(BlobRecord.UNREFERENCED_SINCE, NOON.toString());
    if (attempt != null) {
      attributes.put("attempt", attempt);
    }
    if (isDropped) {
      dropped.add("a", NOON);
    }
    List<TimestampedBlobRecord> blobs = List.of(storedAtNoon(kind, attributes));
    Instant due = NOON.plus(Duration.ofMinutes(minutes));

    assertThat(GarbageCollectionPlan.of(blobs, Set.of(), retention, due.minusSeconds(1)).delete())
        .isEmpty();
    assertThat(GarbageCollectionPlan.of(blobs, Set.of(), retention, due).delete()).isEqualTo(blobs);
    assertThat(GarbageCollectionPlan.of(blobs, Set.of("a"), retention, due).delete()).isEmpty();
  }

  @Test
  void takesBackAMarkThatOnlyAMissingRecordHasCaused() {
    List<TimestampedBlobRecord> blobs =
        List.of(
            storedAtNoon(
                BlobKind.MODEL,
                Map.of("run", "unknown", BlobRecord.UNREFERENCED_SINCE, NOON.toString())));

    assertThat(GarbageCollectionPlan.of(blobs, Set.of(), retention, NOON.plus(Duration.ofDays(99))))
        .isEqualTo(new GarbageCollectionPlan(List.of(), List.of(), blobs));
  }

  @Test
  void marksADroppedCheckpointAtOnce() {
    List<TimestampedBlobRecord> blobs =
        List.of(storedAtNoon(BlobKind.CHECKPOINT, Map.of("run", "active", "attempt", "1")));
    assertThat(GarbageCollectionPlan.of(blobs, Set.of(), retention, NOON).mark()).isEmpty();

    dropped.add("a", NOON);

    assertThat(GarbageCollectionPlan.of(blobs, Set.of(), retention, NOON).mark()).isEqualTo(blobs);
  }

  private static TimestampedBlobRecord storedAtNoon(BlobKind kind, Map<String, String> attributes) {
    return new TimestampedBlobRecord(
        new BlobRecord("a", kind, BlobCompression.NONE, 1, 1, 1, false, NOON, attributes), 1);
  }
}
