/** Computes, stores and reads the embeddings of datasets. */
@org.jspecify.annotations.NullMarked
package io.trainyard.node.embedding;
