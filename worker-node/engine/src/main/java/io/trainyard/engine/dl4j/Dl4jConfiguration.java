package io.trainyard.engine.dl4j;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.engine.network.NetworkDescription;
import io.trainyard.engine.network.NetworkLayer;
import io.trainyard.engine.network.TensorShape;
import java.util.List;
import org.deeplearning4j.nn.conf.ComputationGraphConfiguration;
import org.deeplearning4j.nn.conf.MultiLayerConfiguration;
import org.deeplearning4j.nn.conf.NeuralNetConfiguration;
import org.deeplearning4j.nn.conf.WorkspaceMode;
import org.deeplearning4j.nn.conf.graph.ElementWiseVertex;
import org.deeplearning4j.nn.conf.graph.ScaleVertex;
import org.deeplearning4j.nn.conf.inputs.InputType;
import org.deeplearning4j.nn.conf.layers.LossLayer;
import org.deeplearning4j.nn.conf.preprocessor.CnnToFeedForwardPreProcessor;
import org.deeplearning4j.nn.graph.ComputationGraph;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.deeplearning4j.nn.weights.WeightInit;
import org.nd4j.linalg.activations.Activation;
import org.nd4j.linalg.api.buffer.DataType;
import org.nd4j.linalg.lossfunctions.impl.LossL2;

/**
 * DL4J's configuration of a network: a {@code ComputationGraph} if it has residual blocks, and
 * otherwise a {@code MultiLayerNetwork}. All values are float32.
 *
 * @param forOutputs whether it is the variant of {@link Dl4jLayerOutputs}
 */
public record Dl4jConfiguration(
    NetworkDescription network, Dl4jSettings settings, boolean forOutputs) {
  private static final String INPUT = "input";
  private static final String LOSS = "loss";

  public static boolean isGraph(NetworkDescription network) {
    return network.has(LayerSpec.Residual.class);
  }

  /** Creates the network with random weights. */
  public Dl4jModel initialise() {
    Dl4jModel model =
        isGraph(network)
            ? new Dl4jModel.Graph(new ComputationGraph(graph()))
            : new Dl4jModel.Sequential(new MultiLayerNetwork(sequential()));
    model.model().init();
    return model;
  }

  /** Returns the JSON of a model file, for a network that has trained for so long. */
  public String toJson(int iteration, int epoch) {
    if (isGraph(network)) {
      ComputationGraphConfiguration graph = graph();
      graph.setIterationCount(iteration);
      graph.setEpochCount(epoch);
      return graph.toJson();
    }
    MultiLayerConfiguration sequential = sequential();
    sequential.setIterationCount(iteration);
    sequential.setEpochCount(epoch);
    return sequential.toJson();
  }

  private NeuralNetConfiguration.Builder defaults() {
    // DL4J's check of its workspaces fails if a first layer passes on the array of the input.
    NetworkLayer first = network.layers().get(0);
    boolean passesInput =
        first.parameters().isEmpty() && !(first.spec() instanceof LayerSpec.Repeat);
    WorkspaceMode workspaces =
        passesInput || forOutputs ? WorkspaceMode.NONE : WorkspaceMode.ENABLED;
    return new NeuralNetConfiguration.Builder()
        .inferenceWorkspaceMode(workspaces)
        .trainingWorkspaceMode(workspaces)
        .seed(settings.seed())
        .dataType(DataType.FLOAT)
        .updater(settings.updaters().apply(1))
        .weightInit(WeightInit.RELU)
        .activation(Activation.RELU);
  }

  private List<Dl4jLayer> layersOf(List<NetworkLayer> layers) {
    return forOutputs ? layers.stream().map(Dl4jLayer::alone).toList() : Dl4jLayer.of(layers);
  }

  MultiLayerConfiguration sequential() {
    NeuralNetConfiguration.ListBuilder list = defaults().list();
    for (Dl4jLayer layer : layersOf(network.layers())) {
      layer
          .reshaping()
          .ifPresent(reshaping -> list.inputPreProcessor(list.getLayerwise().size(), reshaping));
      list.layer(layer.build(settings));
    }
    if (network.output().isPicture()) {
      list.inputPreProcessor(list.getLayerwise().size(), flattening()).layer(lossLayer());
    }
    return list.setInputType(inputType()).build();
  }

  ComputationGraphConfiguration graph() {
    ComputationGraphConfiguration.GraphBuilder builder = defaults().graphBuilder().addInputs(INPUT);
    String last = add(network.layers(), INPUT, builder);
    if (network.output().isPicture()) {
      builder.addLayer(LOSS, lossLayer(), flattening(), last);
      last = LOSS;
    }
    return builder.setOutputs(last).setInputTypes(inputType()).build();
  }

  /**
   * DL4J's convolutions have no loss, so this layer follows one that is the output layer. It passes
   * the logits on.
   */
  private static LossLayer lossLayer() {
    return new LossLayer.Builder(new LossL2()).activation(Activation.IDENTITY).build();
  }

  private CnnToFeedForwardPreProcessor flattening() {
    TensorShape output = network.output();
    return new CnnToFeedForwardPreProcessor(output.height(), output.width(), output.channels());
  }

  /** Returns the name of the last vertex. */
  private String add(
      List<NetworkLayer> layers, String input, ComputationGraphConfiguration.GraphBuilder graph) {
    String previous = input;
    for (Dl4jLayer merged : layersOf(layers)) {
      NetworkLayer layer = merged.layer();
      if (layer.spec() instanceof LayerSpec.Residual) {
        String body = add(layer.body(), previous, graph);
        graph.addVertex(
            layer.name(),
            new ElementWiseVertex(ElementWiseVertex.Op.Add),
            body,
            add(layer.shortcut(), delayed(layer, previous, graph), graph));
      } else {
        graph.addLayer(
            layer.name(), merged.build(settings), merged.reshaping().orElse(null), previous);
      }
      previous = layer.name();
    }
    return previous;
  }

  /**
   * DL4J orders the parameters by each layer's distance from the input, and its {@code clone}
   * forgets any other order. Vertices that multiply by 1 therefore move a projection behind the
   * layers of its block.
   */
  private static String delayed(
      NetworkLayer block, String input, ComputationGraphConfiguration.GraphBuilder graph) {
    String previous = input;
    for (int i = 1; !block.shortcut().isEmpty() && i <= block.body().size(); i++) {
      String name = block.name() + "-skip" + i;
      graph.addVertex(name, new ScaleVertex(1), previous);
      previous = name;
    }
    return previous;
  }

  private InputType inputType() {
    TensorShape input = network.input();
    return input.isPicture()
        ? InputType.convolutional(input.height(), input.width(), input.channels())
        : input.isSequence()
            ? InputType.recurrent(input.channels(), input.steps())
            : InputType.feedForward(input.channels());
  }
}
