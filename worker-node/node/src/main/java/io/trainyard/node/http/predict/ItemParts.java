package io.trainyard.node.http.predict;

import static io.trainyard.contract.error.ErrorCode.INVALID_REQUEST;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.http.upload.BodyFileWriter;
import io.trainyard.node.service.UploadedFile;
import io.vertx.core.http.HttpServerFileUpload;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The files of a form: any number of pictures, or one table. Event loop only. */
final class ItemParts implements BodyFileWriter.PartFiles {
  private static final String PICTURES = "pictures";
  private static final String TABLE = "table";

  private final Path folder;
  private final List<UploadedFile> files = new ArrayList<>();
  private String part = "";

  ItemParts(Path folder) {
    this.folder = folder;
  }

  @Override
  public Path fileOf(HttpServerFileUpload upload) {
    String name = upload.name();
    boolean known = name.equals(PICTURES) || name.equals(TABLE);
    if (!known || !(files.isEmpty() || (name.equals(PICTURES) && part.equals(PICTURES)))) {
      throw wrongParts(name);
    }
    part = name;
    Path file = folder.resolve("part-" + files.size());
    files.add(new UploadedFile(file, Words.safe(upload.filename())));
    return file;
  }

  /** Returns the received files; throws INVALID_REQUEST if there are none. */
  ReceivedItems items() {
    if (files.isEmpty()) {
      throw wrongParts(PICTURES);
    }
    return part.equals(TABLE)
        ? new ReceivedItems.TableFile(files.get(0))
        : new ReceivedItems.PictureFiles(files);
  }

  private static TrainyardException wrongParts(String field) {
    return TrainyardException.ofField(
        INVALID_REQUEST,
        Words.printable(field),
        "Send either picture files, each as a part \"pictures\", or one part \"table\".");
  }
}
