package io.trainyard.node.http.upload;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.VersionAnswer;
import io.trainyard.contract.dataset.VersionRequest;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.http.QueryParameterCheck;
import io.trainyard.node.http.RequestBodyReader;
import io.trainyard.node.http.RequestJsonReader;
import io.trainyard.node.http.RouteResponse;
import io.trainyard.node.service.Datasets;
import io.trainyard.node.service.UploadedFile;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerFileUpload;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Receives the changes to a dataset, as JSON or as a form with files. Event loop only. */
record VersionRoute(Datasets datasets, RequestFolders folders) {
  private static final String CHANGES = "changes";
  private static final int MAX_CHANGES_MEGABYTES = 16;

  void handle(RoutingContext routing) {
    QueryParameterCheck.check(Route.DATASET_VERSION_ADD, routing.queryParams());
    boolean form = RequestBodyReader.isForm(routing.request());
    if (!form && !RequestBodyReader.isJson(routing.request())) {
      throw new TrainyardException(
          ErrorCode.UNSUPPORTED_MEDIA_TYPE,
          "Send the changes as application/json, or with files as multipart/form-data.");
    }
    routing.request().setExpectMultipart(form);
    folders.answer(routing, folder -> receive(routing, form, folder));
  }

  private Future<RouteResponse> receive(RoutingContext routing, boolean form, Path folder) {
    List<UploadedFile> files = new ArrayList<>();
    Path json = folder.resolve(CHANGES);
    Set<String> seen = new HashSet<>();
    BodyFileWriter body = folders.bodyWriter(routing);
    return (form
            ? body.writeParts(
                part ->
                    part.name().equals(CHANGES) && seen.add(CHANGES)
                        ? json
                        : next(part, files, folder))
            : body.writeBody(json))
        .compose(
            received ->
                folders.execute(
                    routing,
                    () -> {
                      VersionAnswer answer =
                          datasets.addVersion(
                              routing.pathParam("dataset"),
                              changes(routing, form, json),
                              files,
                              folder);
                      return RouteResponse.created(answer)
                          .withLocation(Route.DATASET.with(answer.dataset().id()));
                    }));
  }

  private static Path next(HttpServerFileUpload part, List<UploadedFile> files, Path folder) {
    if (!part.name().equals("file") || files.size() == VersionRequest.MAX_FILES) {
      throw wrongParts(part.name());
    }
    Path file = folder.resolve("part-" + files.size());
    files.add(new UploadedFile(file, Words.safe(part.filename().replace('\\', '/'))));
    return file;
  }

  /** A field of a form is short, so longer changes come as a file. */
  private static VersionRequest changes(RoutingContext routing, boolean form, Path json)
      throws IOException {
    boolean sent = Files.exists(json);
    List<Map.Entry<String, String>> fields =
        form ? routing.request().formAttributes().entries() : List.of();
    if (fields.size() > (sent ? 0 : 1)
        || !fields.stream().allMatch(field -> field.getKey().equals(CHANGES))) {
      throw wrongParts(fields.get(fields.size() - 1).getKey());
    }
    if (sent && Files.size(json) > MAX_CHANGES_MEGABYTES * 1_000_000L) {
      throw new TrainyardException(
          ErrorCode.BODY_TOO_LARGE,
          "The changes can have at most " + MAX_CHANGES_MEGABYTES + " MB. Send them in parts.");
    }
    String field = fields.isEmpty() ? "{}" : fields.get(0).getValue();
    return RequestJsonReader.read(
        sent ? Files.readAllBytes(json) : field.getBytes(StandardCharsets.UTF_8),
        VersionRequest.class);
  }

  private static TrainyardException wrongParts(String name) {
    return TrainyardException.ofField(
        ErrorCode.INVALID_REQUEST,
        Words.printable(name),
        "Send one part \"changes\" and up to 1,000 files, each as a part \"file\".");
  }
}
