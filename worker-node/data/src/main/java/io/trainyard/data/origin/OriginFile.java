package io.trainyard.data.origin;

import io.trainyard.system.file.PatientFiles;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A temporary file of origins, in pages. One thread writes; after {@link #finish}, any thread may
 * read. Closing it deletes the file.
 */
public final class OriginFile implements Closeable {
  private record Extent(long start, int bytes, long firstItem) {}

  private final Path file;
  private final List<Extent> pages = new ArrayList<>();
  private ByteArrayOutputStream page = new ByteArrayOutputStream();
  private long writtenBytes;
  private long writtenItems;
  private long items;

  public OriginFile(Path folder) throws IOException {
    this.file = Files.createTempFile(folder, "origins-", ".staged");
  }

  /** Returns the number of bytes that the origin takes. */
  public int add(ItemOrigin origin) throws IOException {
    byte[] line = (origin.toLine() + "\n").getBytes(StandardCharsets.UTF_8);
    if (page.size() + line.length > OriginPage.MAX_BYTES) {
      finish();
    }
    page.writeBytes(line);
    items++;
    return line.length;
  }

  public void finish() throws IOException {
    if (page.size() > 0) {
      Files.write(file, page.toByteArray(), StandardOpenOption.APPEND);
      pages.add(new Extent(writtenBytes, page.size(), writtenItems));
      writtenBytes += page.size();
      writtenItems = items;
      page = new ByteArrayOutputStream();
    }
  }

  public int pages() {
    return pages.size();
  }

  public OriginPage page(int number) throws IOException {
    byte[] raw = new byte[pages.get(number).bytes()];
    try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
      in.seek(pages.get(number).start());
      in.readFully(raw);
    }
    return new OriginPage(raw);
  }

  /** Reads a whole page, so it suits only a few items. */
  public ItemOrigin get(long item) throws IOException {
    int number = pages.size() - 1;
    while (pages.get(number).firstItem() > item) {
      number--;
    }
    return page(number).get((int) (item - pages.get(number).firstItem()));
  }

  public List<String> files() throws IOException {
    List<String> files = new ArrayList<>();
    for (int number = 0; number < pages.size(); number++) {
      OriginPage read = page(number);
      IntStream.range(0, read.items()).forEach(item -> files.add(read.get(item).file()));
    }
    return files;
  }

  @Override
  public void close() throws IOException {
    PatientFiles.delete(file);
  }
}
