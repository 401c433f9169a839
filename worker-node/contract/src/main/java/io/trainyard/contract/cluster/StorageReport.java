package io.trainyard.contract.cluster;

/**
 * The bytes that the cluster has stored, without their replicas.
 *
 * @param unusedEncoderBytes of the encoders that no run uses; not a part of {@code encoderBytes}
 * @param deletedBytes of what was deleted and awaits the garbage collection; not a part of the
 *     others.
 */
public record StorageReport(
    long datasetBytes,
    long modelBytes,
    long checkpointBytes,
    long encoderBytes,
    long unusedEncoderBytes,
    long deletedBytes) {}
