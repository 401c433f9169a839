/**
 * The one description of a network: its layers, with their shapes and named parameters. DL4J's
 * network, the fast path, the ONNX graph, the table of layers and the estimates of time and memory
 * are all made from a {@link io.trainyard.engine.network.NetworkDescription}.
 */
@NullMarked
package io.trainyard.engine.network;

import org.jspecify.annotations.NullMarked;
