package io.trainyard.store.blob;

/**
 * Identifies the embeddings of consecutive items of one chunk.
 *
 * @param embedding the id of the step that computes them
 */
public record EmbeddingKey(String chunkId, String embedding, int firstItem, int items) {}
