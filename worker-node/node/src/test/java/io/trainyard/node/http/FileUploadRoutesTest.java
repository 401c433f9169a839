package io.trainyard.node.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.config.Role;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class FileUploadRoutesTest {
  private static final String PATH = "/api/v1/datasets";

  private Path staging;
  private TestWebServer node;

  @BeforeEach
  void start(@TempDir Path home, TestInfo test) throws Exception {
    Path data = home.resolve("data");
    staging = data.resolve("staging");
    Files.createDirectories(staging.resolve("upload-left-by-a-crash"));
    node =
        new TestWebServer(
            home,
            Role.MASTER,
            TestWebServer.limitsOf(test),
            "trainyard.data-dir=" + data,
            "trainyard.http.upload-max-bytes=20000000");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void filesArriveCompletelyAndAreDeletedAfterwards() throws Exception {
    byte[] images = FakeModels.content(9_000_000);
    byte[] body =
        new MultipartBody()
            .file("trainImages", images)
            .field("name", "fashion")
            .file("trainLabels", new byte[3])
            .file("testImages", new byte[5])
            .file("testLabels", new byte[0])
            .end();

    HttpResponse<String> response = upload(BodyPublishers.ofByteArray(body));

    assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    assertThat(response.headers().firstValue("Location").orElse("")).startsWith(PATH + "/e05b2d");
    assertThat(node.receivedRequests()).containsExactly("add fashion 9000000 3 5 0");
    assertNothingStaged();
  }

  @Test
  void aBodyOfUnknownLengthIsAccepted() throws Exception {
    byte[] body = complete("chunked").end();

    HttpResponse<String> response =
        upload(BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body)));

    assertThat(response.statusCode()).isEqualTo(201);
    assertThat(node.receivedRequests()).containsExactly("add chunked 10 10 - -");
  }

  @Test
  void theErrorNamesAMissingPart() throws Exception {
    assertMissing(
        "trainLabels", new MultipartBody().field("name", "a").file("trainImages", new byte[1]));
    assertMissing(
        "name",
        new MultipartBody().file("trainImages", new byte[1]).file("trainLabels", new byte[1]));
    assertMissing("testLabels", complete("a").file("testImages", new byte[1]));
    assertThat(node.receivedRequests()).isEmpty();
    assertNothingStaged();
  }

  private void assertMissing(String part, MultipartBody body) throws Exception {
    Problem problem = TestWebServer.problem(upload(BodyPublishers.ofByteArray(body.end())));
    assertThat(problem.code()).isEqualTo(ErrorCode.INVALID_REQUEST);
    assertThat(problem.field()).isEqualTo(part);
  }

  @Test
  void unknownAndRepeatedPartsAreRejected() throws Exception {
    for (MultipartBody body :
        List.of(
            complete("a").file("../../etc/passwd", new byte[1]),
            complete("a").file("trainImages", new byte[1]))) {
      Problem problem = TestWebServer.problem(upload(BodyPublishers.ofByteArray(body.end())));
      assertThat(problem.code()).isEqualTo(ErrorCode.INVALID_REQUEST);
    }
    assertThat(node.receivedRequests()).isEmpty();
    assertNothingStaged();
  }

  @Test
  void tablesAndPicturesAreAcceptedWithTheirOptions() throws Exception {
    byte[] table =
        new MultipartBody()
            .field("name", "iris")
            .field("label", "species")
            .field("testShare", "0.2")
            .file("table", new byte[7])
            .end();
    byte[] pictures =
        new MultipartBody()
            .field("name", "signs")
            .file("pictures", new byte[8])
            .file("testPictures", new byte[9])
            .field("resize", "28x32")
            .field("grey", "true")
            .end();

    assertThat(upload(BodyPublishers.ofByteArray(table)).statusCode()).isEqualTo(201);
    HttpResponse<String> staged = send("/api/v1/uploads", BodyPublishers.ofByteArray(pictures));

    assertThat(staged.statusCode()).as(staged.body()).isEqualTo(201);
    assertThat(staged.headers().firstValue("Location").orElse("")).startsWith("/api/v1/uploads/");
    assertThat(node.receivedRequests())
        .containsExactly(
            "add iris table table 7 - {label=species, testShare=0.2}",
            "stage signs pictures pictures 8 testPictures 9 {grey=true, resize=28x32}");
    assertNothingStaged();
  }

  @Test
  void invalidOptionsAreRejected() throws Exception {
    for (String[] option :
        List.of(
            new String[] {"resize", "28"},
            new String[] {"resize", "0x5"},
            new String[] {"resize", "9999x9999"},
            new String[] {"header", "maybe"},
            new String[] {"delimiter", "::"},
            new String[] {"testShare", "NaN"},
            new String[] {"testShare", "0.9"},
            new String[] {"seed", "x"},
            new String[] {"colour", "red"})) {
      byte[] body =
          new MultipartBody()
              .field("name", "a")
              .field(option[0], option[1])
              .file("table", new byte[1])
              .end();
      Problem problem = TestWebServer.problem(upload(BodyPublishers.ofByteArray(body)));
      assertThat(problem.code()).isEqualTo(ErrorCode.INVALID_REQUEST);
      assertThat(problem.field()).isEqualTo(option[0]);
    }
    assertThat(node.receivedRequests()).isEmpty();
    assertNothingStaged();
  }

  @Test
  void partsOfDifferentFormatsAreRejected() throws Exception {
    byte[] body = complete("a").file("table", new byte[1]).end();

    Problem problem = TestWebServer.problem(upload(BodyPublishers.ofByteArray(body)));

    assertThat(problem.code()).isEqualTo(ErrorCode.INVALID_REQUEST);
    assertThat(problem.detail()).contains("another format");
  }

  @Test
  void uploadsCanBeShownPublishedAndDiscarded() throws Exception {
    assertThat(node.get("/api/v1/uploads").statusCode()).isEqualTo(200);
    assertThat(node.get("/api/v1/uploads/5d0c").body()).contains("\"faults\":1");
    assertThat(node.post("/api/v1/uploads/5d0c/publish", "").statusCode()).isEqualTo(201);
    assertThat(node.post("/api/v1/uploads/5d0c/publish", "{\"leaveOutFaults\":true}").statusCode())
        .isEqualTo(201);
    assertThat(node.send(node.request("/api/v1/uploads/5d0c").DELETE()).statusCode())
        .isEqualTo(204);

    assertThat(node.receivedRequests())
        .containsExactly(
            "uploads",
            "upload 5d0c",
            "publish 5d0c",
            "publish 5d0c without faults",
            "discard 5d0c");
  }

  @Test
  void aTooLargeUploadIsRejectedWithOrWithoutDeclaredLength() throws Exception {
    byte[] body = new MultipartBody().file("trainImages", new byte[20_500_000]).end();

    Problem declared = TestWebServer.problem(upload(BodyPublishers.ofByteArray(body)));
    Problem chunked =
        TestWebServer.problem(
            upload(BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body))));

    assertThat(declared.code()).isEqualTo(ErrorCode.BODY_TOO_LARGE);
    assertThat(chunked.code()).isEqualTo(ErrorCode.BODY_TOO_LARGE);
    assertThat(chunked.detail()).contains("upload-max-bytes");
    assertNothingStaged();
  }

  @Test
  void anInvalidDatasetIsReportedAndItsFilesAreDeleted() throws Exception {
    node.fakeBackend.otherAnswer =
        () -> {
          throw new TrainyardException(ErrorCode.INVALID_DATASET, "Wrong magic at byte 0.");
        };

    Problem problem =
        TestWebServer.problem(upload(BodyPublishers.ofByteArray(complete("a").end())));

    assertThat(problem.code()).isEqualTo(ErrorCode.INVALID_DATASET);
    assertNothingStaged();
  }

  @Test
  void anInterruptedUploadLeavesNoFiles() throws Exception {
    try (RawHttpClient raw = new RawHttpClient(node.port())) {
      raw.send(
          head(1_000_000) + "--limit\r\nContent-Disposition: form-data; name=\"trainImages\";");
      raw.send(" filename=\"x\"\r\n\r\n" + "x".repeat(500_000));
      await().until(() -> staged() == 2);
    }
    assertNothingStaged();
    assertThat(node.receivedRequests()).isEmpty();
  }

  @Test
  @Tag(TestWebServer.FALLS_SILENT)
  void aStalledUploadIsRejected() throws Exception {
    String answer =
        RawHttpClient.call(
            node.port(),
            head(1_000_000)
                + "--limit\r\nContent-Disposition: form-data; name=\"trainImages\";"
                + " filename=\"x\"\r\n\r\nx");

    assertThat(answer).startsWith("HTTP/1.1 400").contains("No data arrived");
    assertNothingStaged();
  }

  @Test
  void onlyMultipartBodiesAreAccepted() throws Exception {
    assertThat(TestWebServer.problem(node.post(PATH, "{}")).code())
        .isEqualTo(ErrorCode.UNSUPPORTED_MEDIA_TYPE);
    HttpResponse<String> withoutBoundary =
        node.send(
            node.request(PATH)
                .header("Content-Type", "multipart/form-data")
                .POST(BodyPublishers.ofString("x")));
    assertThat(withoutBoundary.statusCode()).isEqualTo(400);
    assertNothingStaged();
  }

  private static MultipartBody complete(String name) {
    return new MultipartBody()
        .field("name", name)
        .file("trainImages", new byte[10])
        .file("trainLabels", new byte[10]);
  }

  private HttpResponse<String> upload(BodyPublisher body) throws Exception {
    return send(PATH, body);
  }

  private HttpResponse<String> send(String path, BodyPublisher body) throws Exception {
    return node.send(node.request(path).header("Content-Type", MultipartBody.TYPE).POST(body));
  }

  private String head(int length) {
    return "POST "
        + PATH
        + " HTTP/1.1\r\nHost: localhost:"
        + node.port()
        + "\r\nAuthorization: "
        + node.authorization
        + "\r\nContent-Type: "
        + MultipartBody.TYPE
        + "\r\nContent-Length: "
        + length
        + "\r\n\r\n";
  }

  private void assertNothingStaged() {
    await()
        // A file may be deleted while files are counted.
        .ignoreExceptionsInstanceOf(UncheckedIOException.class)
        .untilAsserted(() -> assertThat(staged()).isZero());
  }

  private long staged() {
    try (Stream<Path> files = Files.walk(staging)) {
      return files.count() - 1;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
