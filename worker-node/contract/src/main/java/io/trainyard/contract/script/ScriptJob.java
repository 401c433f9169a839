package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * What a computer needs to run a queued script.
 *
 * @param folder the id of the zip file with the script's folder
 * @param data the id of the zip file with its data; null without
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScriptJob(String folder, @Nullable String data, int gpus) {}
