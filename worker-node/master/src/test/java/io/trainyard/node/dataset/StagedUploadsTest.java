package io.trainyard.node.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.ClassCount;
import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.PublishRequest;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.UploadChange;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.node.dataset.upload.StagedUploads;
import io.trainyard.node.dataset.upload.StagingDirectories;
import io.trainyard.node.dataset.upload.UploadParser;
import io.trainyard.node.service.DatasetUpload;
import io.trainyard.node.service.DatasetUpload.Content;
import io.trainyard.node.service.UploadedFile;
import io.trainyard.node.testing.IdxFixture;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init")
class StagedUploadsTest {
  private static final PublishRequest LENIENT = new PublishRequest(true);

  @TempDir Path folder;

  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private final List<String> published = new ArrayList<>();
  private Path staging;
  private StagedUploads uploads;

  @BeforeEach
  void open() {
    staging = folder.resolve("staging");
    FreeDiskCheck disk = FreeDiskCheck.of(staging, 1);
    InstantSource time = () -> now;
    uploads =
        new StagedUploads(
            new UploadParser(disk),
            new StagingDirectories(disk),
            new Publisher(),
            new DatasetStoringProgress(),
            clock(time));
  }

  private static Clock clock(InstantSource time) {
    return new Clock() {
      @Override
      public ZoneOffset getZone() {
        return ZoneOffset.UTC;
      }

      @Override
      public Clock withZone(java.time.ZoneId zone) {
        return this;
      }

      @Override
      public Instant instant() {
        return time.instant();
      }
    };
  }

  /** Records what it should store; reads one item to check that it is readable. */
  private final class Publisher implements StagedUploads.Publisher {
    @Override
    public StoreAnswer publish(DatasetUpload upload, String digest, ParsedDataset dataset) {
      String name = upload.name();
      ByteBuffer item = ByteBuffer.allocate(dataset.training().itemBytes());
      try {
        dataset.training().read(0, item);
      } catch (IOException e) {
        throw new java.io.UncheckedIOException(e);
      }
      if (name.equals("taken")) {
        throw new TrainyardException(ErrorCode.NAME_TAKEN, "taken");
      }
      published.add(name + " " + dataset.items());
      return answer("stored", name, dataset.items());
    }

    @Override
    public StoreAnswer findStored(String datasetId, String name) {
      return answer("present", datasetId.substring("id-of-".length()), 0);
    }

    private StoreAnswer answer(String status, String name, long items) {
      return new StoreAnswer(
          status, "id-of-" + name, name, "", false, items, 1, 1, 1, 1, 0, null, null);
    }
  }

  private DatasetUpload table(String name, String rows) throws IOException {
    Path file = Files.writeString(folder.resolve("t.csv"), "size,kind\n" + rows);
    return new DatasetUpload(
        name,
        new Content.Csv(new UploadedFile(file, "t.csv"), null),
        UploadOptions.NONE,
        false,
        null);
  }

  private static String rows(int count) {
    StringBuilder rows = new StringBuilder();
    for (int i = 0; i < count; i++) {
      rows.append(i).append(i % 2 == 0 ? ",even\n" : ",odd\n");
    }
    return rows.toString();
  }

  private static void assertCode(ErrorCode code, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            TrainyardException.class, e -> assertThat(e.code()).isEqualTo(code));
  }

  @Test
  void previewsATable() throws IOException {
    StagedUpload staged = uploads.stage(table("numbers", rows(40) + "7,8,even\n"));

    assertThat(staged.name()).isEqualTo("numbers");
    assertThat(staged.preview().columns()).containsExactly("size");
    assertThat(staged.preview().items()).isEqualTo(40);
    assertThat(staged.preview().balance())
        .containsExactly(new ClassCount("even", 20, 0), new ClassCount("odd", 20, 0));
    assertThat(staged.preview().firstFaults())
        .containsExactly(DatasetFault.ofLine("t.csv", 42, null, "has 3 cells instead of 2"));
    assertThat(staged.preview().samples()).hasSize(20);
    assertThat(staged.preview().samples().get(3).values()).containsExactly("3");
    assertThat(uploads.find(staged.id())).isEqualTo(staged);
    assertThat(uploads.list().uploads()).containsExactly(staged);
  }

  @Test
  void theSameUploadIsStagedOnce() throws IOException {
    StagedUpload first = uploads.stage(table("numbers", rows(40)));
    now = now.plusSeconds(600);
    StagedUpload again = uploads.stage(table("numbers", rows(40)));
    StagedUpload renamed = uploads.stage(table("other", rows(40)));

    assertThat(again.id()).isEqualTo(first.id());
    assertThat(again.expiresAt()).isEqualTo(first.expiresAt().plusSeconds(600));
    assertThat(renamed.id()).isNotEqualTo(first.id());
    assertThat(staging.toFile().list()).hasSize(2);
  }

  @Test
  void renamesAnUploadAndReadsItsFilesAgain() throws IOException {
    StagedUpload first = uploads.stage(table("numbers", rows(40)));
    now = now.plusSeconds(600);

    StagedUpload renamed = uploads.change(first.id(), new UploadChange("sizes", null));
    StagedUpload shared =
        uploads.change(first.id(), new UploadChange(null, Map.of("testShare", "0.5")));

    assertThat(renamed.id()).isEqualTo(first.id());
    assertThat(renamed.name()).isEqualTo("sizes");
    assertThat(renamed.preview()).isEqualTo(first.preview());
    assertThat(renamed.expiresAt()).isEqualTo(first.expiresAt().plusSeconds(600));
    assertThat(shared.id()).isEqualTo(first.id());
    assertThat(shared.name()).isEqualTo("sizes");
    assertThat(shared.preview().testItems()).isBetween(8L, 32L);
    assertThat(uploads.list().uploads()).containsExactly(shared);
    uploads.publish(first.id(), PublishRequest.STRICT);
    assertThat(published).containsExactly("sizes 40");
    assertThat(staging).isEmptyDirectory();
  }

  @Test
  void anUploadStaysAsItWasIfItsChangeFails() throws IOException {
    StagedUpload first = uploads.stage(table("numbers", rows(40)));

    assertCode(
        ErrorCode.INVALID_DATASET,
        () -> uploads.change(first.id(), new UploadChange("x", Map.of("label", "colour"))));
    assertCode(
        ErrorCode.INVALID_REQUEST,
        () -> uploads.change(first.id(), new UploadChange(" ", Map.of("testShare", "0.5"))));
    assertCode(
        ErrorCode.UPLOAD_NOT_FOUND, () -> uploads.change("none", new UploadChange("x", null)));

    assertThat(uploads.find(first.id())).isEqualTo(first);
    assertThat(uploads.publish(first.id(), PublishRequest.STRICT).items()).isEqualTo(40);
  }

  @Test
  void theOriginalUploadSentAgainIsNotTheChangedOne() throws IOException {
    StagedUpload first = uploads.stage(table("numbers", rows(40)));
    StagedUpload changed =
        uploads.change(first.id(), new UploadChange(null, Map.of("testShare", "0.5")));

    StagedUpload again = uploads.stage(table("numbers", rows(40)));

    assertThat(again.id()).isNotEqualTo(first.id());
    assertThat(again.preview()).isEqualTo(first.preview());
    assertThat(uploads.stage(table("numbers", rows(40))).id()).isEqualTo(again.id());
    assertThat(uploads.find(first.id())).isEqualTo(changed);
  }

  @Test
  void repeatedPublishingStoresOnceAndGivesTheSameDataset() throws IOException {
    String id = uploads.stage(table("numbers", rows(40))).id();

    StoreAnswer first = uploads.publish(id, PublishRequest.STRICT);
    StoreAnswer again = uploads.publish(id, PublishRequest.STRICT);

    assertThat(first.status()).isEqualTo("stored");
    assertThat(again.status()).isEqualTo("present");
    assertThat(again.id()).isEqualTo(first.id());
    assertThat(published).containsExactly("numbers 40");
    assertThat(staging).isEmptyDirectory();
    assertCode(ErrorCode.UPLOAD_NOT_FOUND, () -> uploads.find(id));
  }

  @Test
  void publishesAnUploadWithFaultsOnlyOnRequest() throws IOException {
    String id = uploads.stage(table("numbers", rows(40) + "7,8,even\n")).id();

    assertThatThrownBy(() -> uploads.publish(id, PublishRequest.STRICT))
        .hasMessageContaining("1 of 41 items are faulty: t.csv line 42 has 3 cells instead of 2");

    assertThat(uploads.publish(id, LENIENT).items()).isEqualTo(40);
  }

  @Test
  void anUploadStaysAfterPublishingFailed() throws IOException {
    String id = uploads.stage(table("taken", rows(40))).id();

    assertCode(ErrorCode.NAME_TAKEN, () -> uploads.publish(id, LENIENT));

    assertThat(uploads.find(id).name()).isEqualTo("taken");
  }

  @Test
  void discardedAndExpiredUploadsLeaveNoFiles() throws IOException {
    String discarded = uploads.stage(table("one", rows(40))).id();
    String expired = uploads.stage(table("two", rows(40))).id();

    uploads.discard(discarded);
    now = now.plus(Duration.ofHours(1)).plusSeconds(1);
    uploads.discardExpired();

    assertThat(staging).isEmptyDirectory();
    assertCode(ErrorCode.UPLOAD_NOT_FOUND, () -> uploads.publish(expired, LENIENT));
    assertCode(ErrorCode.UPLOAD_NOT_FOUND, () -> uploads.discard(discarded));
  }

  @Test
  void rejectedUploadsLeaveNoFiles() throws IOException {
    DatasetUpload words = table("words", "a,b\nc,d\n");
    assertCode(ErrorCode.INVALID_DATASET, () -> uploads.stage(words));
    DatasetUpload options =
        new DatasetUpload(
            "o",
            table("o", rows(9)).content(),
            UploadOptions.of(Map.of("label", "colour")),
            false,
            null);
    assertCode(ErrorCode.INVALID_DATASET, () -> uploads.stage(options));

    assertThat(staging).isEmptyDirectory();
    assertThat(uploads.list().uploads()).isEmpty();
  }

  @Test
  void movesIdxFilesAndPreviewsTheirPictures() throws IOException {
    Path images = IdxFixture.images(folder.resolve("images"), 50, 1);
    Path labels = IdxFixture.labels(folder.resolve("labels"), 50);

    StagedUpload staged =
        uploads.stage(
            new DatasetUpload(
                "idx",
                new DatasetUpload.Content.Idx(images, labels, null, null, ""),
                UploadOptions.NONE,
                false,
                null));

    assertThat(images).doesNotExist();
    assertThat(staged.preview().itemShape()).containsExactly(28, 28);
    assertThat(staged.preview().samples()).hasSize(30);
    assertThat(staged.preview().samples().get(0).picture()).startsWith(0x89, 'P', 'N', 'G');
    assertThat(uploads.publish(staged.id(), PublishRequest.STRICT).items()).isEqualTo(50);
    assertThat(staging).isEmptyDirectory();
  }

  @Test
  void rejectsMoreThan32StagedUploads() throws IOException {
    for (int i = 0; i < 32; i++) {
      uploads.stage(table("numbers " + i, rows(12)));
    }
    DatasetUpload more = table("one more", rows(12));

    assertCode(ErrorCode.BUSY, () -> uploads.stage(more));
    assertThat(uploads.list().uploads()).hasSize(32);
  }

  @Test
  void foldsLearnAllItemsUnlessTheTestIsSizedOrByTimeOrTheItemsAreTooMany() throws IOException {
    assertThat(uploads.stage(table("drawn", rows(60))).preview().foldsLearnAll()).isTrue();
    for (Map<String, String> apart : List.of(Map.of("testShare", "0.2"), Map.of("split", "time"))) {
      DatasetUpload upload =
          new DatasetUpload(
              "o", table("o", rows(60)).content(), UploadOptions.of(apart), false, null);
      assertThat(uploads.stage(upload).preview().foldsLearnAll()).isNull();
    }
    assertThat(uploads.stage(table("many", rows(20_001))).preview().foldsLearnAll()).isNull();
  }
}
