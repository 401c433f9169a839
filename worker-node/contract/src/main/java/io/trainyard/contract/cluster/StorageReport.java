package io.trainyard.contract.cluster;

/**
 * The bytes that the cluster has stored, without their replicas.
 *
 * @param unusedEncoderBytes of the encoders that no run uses; not a part of {@code encoderBytes}
 */
public record StorageReport(
    long datasetBytes,
    long modelBytes,
    long checkpointBytes,
    long encoderBytes,
    long unusedEncoderBytes) {}
