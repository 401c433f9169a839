package io.trainyard.node.master.predict;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.data.item.Split;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.vectors.Vectors;
import io.trainyard.node.embedding.EncodingJob;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Searches the stored embeddings of a model's training pictures, with those of one job in memory.
 */
record SimilarPictureFinder(DatasetManifest manifest, Embedding embedding, TestData stored) {

  private static final int WANTED = 3;

  /** This bounds the time. Splits are interleaved, so their first pictures are a fair sample. */
  private static final int MAX_SEARCHED_PICTURES = 5000;

  private record Candidate(Split split, long index, double squaredDistance) {}

  /** Returns the most similar pictures, the nearest first. */
  List<AssessedItem.Place> find(float[] wanted, List<Split> splits) {
    List<Candidate> nearest = List.of();
    for (Split split : splits) {
      for (EncodingJob job : EncodingJob.of(manifest, split, embedding)) {
        if (job.position() < MAX_SEARCHED_PICTURES) {
          nearest =
              Stream.concat(nearest.stream(), candidates(job, wanted))
                  .sorted(Comparator.comparingDouble(Candidate::squaredDistance))
                  .limit(WANTED)
                  .toList();
        }
      }
    }
    return nearest.stream()
        .map(candidate ->
            new AssessedItem.Place(
                candidate.split().name().toLowerCase(Locale.ROOT), candidate.index(), null))
        .toList();
  }

  private Stream<Candidate> candidates(EncodingJob job, float[] wanted) {
    return stored.embeddings(manifest, embedding, job).stream()
        .flatMap(chunk ->
            IntStream.range(0, chunk.items())
                .mapToObj(i ->
                    new Candidate(
                        job.split(),
                        job.position() + i,
                        Vectors.squaredDistance(wanted, chunk.content(i).numbers(), 0))));
  }
}
