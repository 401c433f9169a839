package io.trainyard.node.embedding;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.TextSlots;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.blob.EmbeddingTable;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The stored embeddings of one dataset by one encoder. The result of a job has the layout of a
 * chunk of a table: a label and the embedding of each item. Blocking; safe for use by any thread.
 */
public final class StoredEmbeddings {
  /** A row has up to 1 MB. */
  private static final int ROWS_AT_ONCE = 8;

  private final EmbeddingTable table;
  private final DatasetManifest manifest;
  private final Embedding embedding;
  private final ChunkCodec codec;
  private final int recordBytes;

  public record Result(String worker, Chunk items) {}

  public StoredEmbeddings(EmbeddingTable table, DatasetManifest manifest, Embedding embedding) {
    this.table = table;
    this.manifest = manifest;
    this.embedding = embedding;
    this.codec =
        ChunkCodec.of(
            embedding.shape(), embedding.format(), TextSlots.NONE, LabelCodec.of(manifest));
    this.recordBytes = codec.fullChunkBytes() / codec.itemsPerChunk();
  }

  StoredEmbeddings of(DatasetManifest other) {
    return new StoredEmbeddings(table, other, embedding);
  }

  public List<EncodingJob> jobs(Split split) {
    return EncodingJob.of(manifest, split, embedding);
  }

  /** Returns the result of a job; empty if it is missing or damaged. */
  public Optional<Result> read(EncodingJob job) {
    return readTogether(List.of(job)).findFirst().orElseThrow();
  }

  /** Reads the results of many jobs in their order, only a few ahead. */
  public Stream<Optional<Result>> read(List<EncodingJob> jobs) {
    return groups(jobs).flatMap(this::readTogether);
  }

  /** Estimates the size of the missing results from a few jobs, before their compression. */
  public long estimateMissingBytes() {
    List<EncodingJob> all =
        Stream.of(Split.values()).flatMap(split -> jobs(split).stream()).toList();
    List<EncodingJob> sample =
        IntStream.rangeClosed(1, ROWS_AT_ONCE)
            .mapToObj(i -> all.get((all.size() - 1) * i / ROWS_AT_ONCE))
            .toList();
    return readTogether(sample).filter(Optional::isEmpty).count()
        * manifest.items()
        * recordBytes
        / ROWS_AT_ONCE;
  }

  /** The jobs in groups whose results can be read at the same time. */
  static Stream<List<EncodingJob>> groups(List<EncodingJob> jobs) {
    return IntStream.iterate(0, from -> from < jobs.size(), from -> from + ROWS_AT_ONCE)
        .mapToObj(from -> jobs.subList(from, Math.min(jobs.size(), from + ROWS_AT_ONCE)));
  }

  private Stream<Optional<Result>> readTogether(List<EncodingJob> jobs) {
    List<Optional<EmbeddingTable.Entry>> rows =
        table.read(jobs.stream().map(EncodingJob::key).toList());
    return IntStream.range(0, jobs.size())
        .mapToObj(i ->
            rows.get(i)
                .filter(row -> row.raw().remaining() == jobs.get(i).items() * recordBytes)
                .map(row -> new Result(row.worker(), codec.unpack(Checksums.toArray(row.raw())))));
  }

  /**
   * @param records a label and the embedding of each item
   */
  void write(EncodingJob job, String worker, byte[] records) {
    table.write(job.key(), new EmbeddingTable.Entry(worker, ByteBuffer.wrap(records)));
  }

  Embedding embedding() {
    return embedding;
  }

  ChunkCodec codec() {
    return codec;
  }

  int recordBytes() {
    return recordBytes;
  }
}
