package io.trainyard.contract.score;

import java.util.List;

/**
 * The training pictures that are most like another picture.
 *
 * @param dataset id of the model's dataset
 * @param pictures the most similar first; empty unless the model has an encoder for pictures, and
 *     its embeddings are stored
 */
public record SimilarPictures(String dataset, List<AssessedItem.Place> pictures) {

  public SimilarPictures {
    pictures = List.copyOf(pictures);
  }
}
