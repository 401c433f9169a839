package io.trainyard.engine.model;

import java.nio.ByteBuffer;

/**
 * A trained model without a network that could compute, for exports to other formats.
 *
 * @param values all parameters in DL4J's flat order, as little-endian floats
 */
public record ModelParameters(ModelProvenance provenance, ByteBuffer values) {}
