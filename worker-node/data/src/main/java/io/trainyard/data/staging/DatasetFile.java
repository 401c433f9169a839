package io.trainyard.data.staging;

import java.nio.file.Path;

/** An uploaded file and the uploader's name for it, made safe for display. */
public record DatasetFile(Path path, String name) {}
