package io.trainyard.node.transfer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.StoredOrigins;
import io.trainyard.contract.dataset.StoredVersion;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.transfer.ExportIndex;
import io.trainyard.data.origin.OriginPage;
import io.trainyard.node.dataset.stored.LeftOutIds;
import io.trainyard.node.lookup.NotFound;
import io.trainyard.store.blob.Checksums;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.commons.io.function.IOFunction;

/**
 * Adds a dataset to an export. Without ids and names it is a copy with another id, whose items,
 * splits and groups are the same. Blocking.
 */
record DatasetExport(Exporter.ExportSource source, ExportWriter writer, boolean withIds) {
  /** Returns the id that the dataset has in the export. */
  String add(DatasetView dataset) throws IOException {
    DatasetManifest manifest = source.manifest(dataset.id());
    String id = dataset.id();
    if (omittedColumns(manifest).isEmpty()) {
      copy(id);
    } else {
      manifest = withoutIds(id, this::addBlob);
      id = addBlob(Json.bytes(manifest));
    }
    for (String blob : manifest.blobs()) {
      copy(blob);
    }
    ObjectNode view = (ObjectNode) Json.tree(Json.bytes(dataset));
    view.put("id", id);
    if (!withIds) {
      LeftOutIds.maskedIn(dataset.warnings()).forEach(view.putArray("warnings")::add);
    }
    writer.add(ExportIndex.dataset(id), out -> out.write(Json.bytes(view)));
    return id;
  }

  List<String> omittedColumns(DatasetManifest manifest) {
    return withIds ? List.of() : LeftOutIds.columnsOf(manifest);
  }

  /** A later version names the copy of its parent, so that the copies form a chain again. */
  private DatasetManifest withoutIds(String id, IOFunction<byte[], String> pages)
      throws IOException {
    DatasetManifest all = source.manifest(id);
    StoredVersion version = all.version();
    if (version != null && hasIds(version.info().parent())) {
      version =
          version.after(idOf(Json.bytes(withoutIds(version.info().parent(), DatasetExport::idOf))));
    }
    return all.with(originsWithoutIds(all, id, pages), version);
  }

  private boolean hasIds(String id) {
    return NotFound.asEmpty(ErrorCode.DATASET_NOT_FOUND, () -> source.manifest(id))
        .filter(manifest -> !omittedColumns(manifest).isEmpty())
        .isPresent();
  }

  private StoredOrigins originsWithoutIds(
      DatasetManifest manifest, String id, IOFunction<byte[], String> blobs) throws IOException {
    StoredOrigins all = Objects.requireNonNull(manifest.origins());
    List<String> omitted = omittedColumns(manifest);
    List<Integer> kept =
        IntStream.range(0, all.columns().size())
            .filter(at -> !omitted.contains(all.columns().get(at)))
            .boxed()
            .toList();
    List<StoredOrigins.Page> pages = new ArrayList<>();
    for (StoredOrigins.Page page : all.pages()) {
      ByteArrayOutputStream raw = new ByteArrayOutputStream();
      source.copyBlob(page.blob(), raw);
      String blob = blobs.apply(new OriginPage(raw.toByteArray()).withCells(kept).raw());
      pages.add(new StoredOrigins.Page(blob, page.items()));
    }
    return new StoredOrigins(
        kept.stream().map(all.columns()::get).toList(), pages, all.order(), id);
  }

  private static String idOf(byte[] blob) {
    return Checksums.sha256(ByteBuffer.wrap(blob));
  }

  private String addBlob(byte[] bytes) throws IOException {
    String id = idOf(bytes);
    writer.add(ExportIndex.blob(id), out -> out.write(bytes));
    return id;
  }

  /** Does nothing for a blob that the export has already. */
  private void copy(String blob) throws IOException {
    writer.add(ExportIndex.blob(blob), out -> source.copyBlob(blob, out));
  }
}
