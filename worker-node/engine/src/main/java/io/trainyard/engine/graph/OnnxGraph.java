package io.trainyard.engine.graph;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import onnx.Onnx.AttributeProto;
import onnx.Onnx.GraphProto;
import onnx.Onnx.ModelProto;
import onnx.Onnx.NodeProto;
import onnx.Onnx.TensorProto;
import onnx.Onnx.TensorShapeProto;
import onnx.Onnx.ValueInfoProto;
import org.nd4j.shade.protobuf.ByteString;

/**
 * Builds an ONNX graph: nodes that compute tensors from inputs and constants. Tensors are referred
 * to by name; each method returns the name of the tensor that it adds.
 */
public final class OnnxGraph {
  /** Stands in a shape for a dynamic dimension, whose length the caller of the model chooses. */
  public static final int ANY_LENGTH = -1;

  private static final String ITEMS = "items";
  private static final int ML_OPSET = 2;

  /** Only ONNX Runtime has this operator, so no export may use it. */
  public static final String FUSED_ATTENTION = "MultiHeadAttention";

  private static final String RUNTIME_DOMAIN = "com.microsoft";
  private static final String ML_DOMAIN = "ai.onnx.ml";
  private static final Set<String> ML_OPERATOR_NAMES =
      Set.of("LabelEncoder", "TreeEnsembleRegressor");

  private final GraphProto.Builder graph = GraphProto.newBuilder().setName("model");
  private final Set<String> names = new HashSet<>();
  private final Map<String, Integer> repetitions = new HashMap<>();

  private final int irVersion;
  private final int opset;

  /** Creates a graph for ONNX Runtime 1.8 and later. */
  public OnnxGraph() {
    this(7, 13);
  }

  private OnnxGraph(int irVersion, int opset) {
    this.irVersion = irVersion;
    this.opset = opset;
  }

  /**
   * Creates a graph with LayerNormalization and antialiased Resize, for ONNX Runtime 1.16 and
   * later.
   */
  public static OnnxGraph forEncoders() {
    return new OnnxGraph(8, 18);
  }

  /**
   * Adds an input, whose first dimension is the number of items.
   *
   * @param shape the other dimensions
   */
  public String input(String name, TensorType type, List<Integer> shape) {
    String uniqueName = unique(name);
    graph.addInput(value(uniqueName, type, ITEMS, shape));
    return uniqueName;
  }

  /** Makes a tensor an output with the given name, which is changed if an input has it. */
  public String output(String name, String tensor, TensorType type, List<Integer> shape) {
    return output(name, tensor, type, ITEMS, shape);
  }

  /** Adds an output whose first dimension is the number of objects in a picture. */
  public String outputOfObjects(String name, String tensor, TensorType type, List<Integer> shape) {
    return output(name, tensor, type, "objects", shape);
  }

  private String output(
      String name, String tensor, TensorType type, String rows, List<Integer> shape) {
    String uniqueName = unique(name);
    addNode("Identity", List.of(tensor), List.of(uniqueName));
    graph.addOutput(value(uniqueName, type, rows, shape));
    return uniqueName;
  }

  /** Adds a node with one output. */
  public String add(String operator, List<String> inputs, AttributeProto... attributes) {
    String output = unique(operator);
    addNode(operator, inputs, List.of(output), attributes);
    return output;
  }

  /** Adds a node with one output and no attributes. */
  public String apply(String operator, String... inputs) {
    return add(operator, List.of(inputs));
  }

  public String cast(String tensor, TensorType type) {
    return add("Cast", List.of(tensor), OnnxAttribute.of("to", type.code()));
  }

  public String reshape(String tensor, long... shape) {
    return apply("Reshape", tensor, integers(shape));
  }

  public String transpose(String tensor, long... axes) {
    return add("Transpose", List.of(tensor), OnnxAttribute.of("perm", axes));
  }

  public String slice(String tensor, int axis, long from, long to) {
    return apply("Slice", tensor, integers(from), integers(to), integers(axis));
  }

  public String concat(int axis, String... tensors) {
    return concat(axis, List.of(tensors));
  }

  public String concat(int axis, List<String> tensors) {
    return add("Concat", tensors, OnnxAttribute.of("axis", axis));
  }

  /** Gathers these columns of a matrix. */
  public String columns(String rows, long... indices) {
    return add("Gather", List.of(rows, integers(indices)), OnnxAttribute.of("axis", 1));
  }

  /** Sums each row of a matrix (items, columns), which gives the shape (items). */
  public String rowSums(String rows) {
    return add("ReduceSum", List.of(rows, integers(1)), OnnxAttribute.of("keepdims", 0));
  }

  /** Adds a node whose first output is not needed, and returns the second one. */
  public String addForSecondOutput(
      String operator, List<String> inputs, AttributeProto... attributes) {
    String output = unique(operator);
    addNode(operator, inputs, List.of("", output), attributes);
    return output;
  }

  public List<String> addWithTwoOutputs(String operator, String... inputs) {
    List<String> outputs = List.of(unique(operator), unique(operator));
    addNode(operator, List.of(inputs), outputs);
    return outputs;
  }

  /**
   * Computes a body for each entry along the first axis of these tensors, one after the other, and
   * stacks its results. All of them are floats.
   */
  public String scan(List<String> tensors, Function<List<String>, String> body) {
    List<String> entries = tensors.stream().map(tensor -> unique("entry")).toList();
    int first = graph.getNodeCount();
    String result = body.apply(entries);
    GraphProto.Builder inner = GraphProto.newBuilder().setName(unique("body"));
    List<NodeProto> nodes = List.copyOf(graph.getNodeList());
    inner.addAllNode(nodes.subList(first, nodes.size())).addOutput(floatsOfAnyShape(result));
    entries.forEach(entry -> inner.addInput(floatsOfAnyShape(entry)));
    graph.clearNode().addAllNode(nodes.subList(0, first));
    return add(
        "Scan",
        tensors,
        OnnxAttribute.of("body", inner.build()),
        OnnxAttribute.of("num_scan_inputs", tensors.size()));
  }

  private static ValueInfoProto floatsOfAnyShape(String name) {
    ValueInfoProto.Builder value = ValueInfoProto.newBuilder().setName(name);
    value.getTypeBuilder().getTensorTypeBuilder().setElemType(TensorType.FLOAT.code());
    return value.build();
  }

  private void addNode(
      String operator, List<String> inputs, List<String> outputs, AttributeProto... attributes) {
    NodeProto.Builder node = graph.addNodeBuilder().setOpType(operator);
    node.addAllInput(inputs).addAllOutput(outputs).addAllAttribute(List.of(attributes));
    if (ML_OPERATOR_NAMES.contains(operator)) {
      node.setDomain(ML_DOMAIN);
    } else if (operator.equals(FUSED_ATTENTION)) {
      node.setDomain(RUNTIME_DOMAIN);
    }
  }

  /** Adds floats that are little-endian already, without copying them. */
  public String floats(List<Integer> shape, ByteString values) {
    return constant(TensorType.FLOAT, shape, values);
  }

  public String floats(List<Integer> shape, float... values) {
    byte[] bytes = new byte[values.length * Float.BYTES];
    ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer().put(values);
    return floats(shape, ByteString.copyFrom(bytes));
  }

  public String scalar(double value) {
    return floats(List.of(), (float) value);
  }

  public String row(float... values) {
    return floats(List.of(values.length), values);
  }

  /** Adds floats that stay in another file, which is named without its folder. */
  public String floatsInFile(List<Integer> shape, String file, long offset, long bytes) {
    TensorProto.Builder tensor = addConstant(TensorType.FLOAT, shape);
    tensor.addExternalDataBuilder().setKey("location").setValue(file);
    tensor.addExternalDataBuilder().setKey("offset").setValue(Long.toString(offset));
    tensor.addExternalDataBuilder().setKey("length").setValue(Long.toString(bytes));
    return tensor.setDataLocation(TensorProto.DataLocation.EXTERNAL).getName();
  }

  public String doubles(double... values) {
    byte[] bytes = new byte[values.length * Double.BYTES];
    ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asDoubleBuffer().put(values);
    return constant(TensorType.DOUBLE, List.of(values.length), ByteString.copyFrom(bytes));
  }

  public String integers(long... values) {
    byte[] bytes = new byte[values.length * Long.BYTES];
    ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asLongBuffer().put(values);
    return constant(TensorType.INT64, List.of(values.length), ByteString.copyFrom(bytes));
  }

  public String texts(List<String> values) {
    TensorProto.Builder tensor = addConstant(TensorType.STRING, List.of(values.size()));
    values.forEach(value -> tensor.addStringData(ByteString.copyFromUtf8(value)));
    return tensor.getName();
  }

  private String constant(TensorType type, List<Integer> shape, ByteString values) {
    return addConstant(type, shape).setRawData(values).getName();
  }

  private TensorProto.Builder addConstant(TensorType type, List<Integer> shape) {
    TensorProto.Builder tensor = graph.addInitializerBuilder().setName(unique("constant"));
    shape.forEach(tensor::addDims);
    return tensor.setDataType(type.code());
  }

  private static ValueInfoProto value(
      String name, TensorType type, String rows, List<Integer> shape) {
    TensorShapeProto.Builder dimensions = TensorShapeProto.newBuilder();
    dimensions.addDimBuilder().setDimParam(rows);
    // Dynamic dimensions with the same name would have to be equal.
    String free = name;
    for (int length : shape) {
      if (length == ANY_LENGTH) {
        free = "length of " + free;
        dimensions.addDimBuilder().setDimParam(free);
      } else {
        dimensions.addDimBuilder().setDimValue(length);
      }
    }
    ValueInfoProto.Builder value = ValueInfoProto.newBuilder().setName(name);
    value.getTypeBuilder().getTensorTypeBuilder().setElemType(type.code()).setShape(dimensions);
    return value.build();
  }

  /** Adds a suffix if the name is taken. A table's columns may have any name, even an output's. */
  private String unique(String name) {
    String free = name;
    while (!names.add(free)) {
      free = name + "_" + repetitions.merge(name, 1, Integer::sum);
    }
    return free;
  }

  /** Returns the complete file. */
  public ModelProto toModel(String version, Map<String, String> metadata) {
    // Only graphs that match patterns need ONNX Runtime 1.18.
    boolean patterns = names.contains("RegexFullMatch");
    ModelProto.Builder model =
        ModelProto.newBuilder().setIrVersion(patterns ? 9 : irVersion).setGraph(graph);
    model.addOpsetImportBuilder().setVersion(patterns ? 20 : opset);
    model.addOpsetImportBuilder().setDomain(ML_DOMAIN).setVersion(ML_OPSET);
    if (names.contains(FUSED_ATTENTION)) {
      model.addOpsetImportBuilder().setDomain(RUNTIME_DOMAIN).setVersion(1);
    }
    metadata.forEach((key, text) -> model.addMetadataPropsBuilder().setKey(key).setValue(text));
    return model.setProducerName("Trainyard").setProducerVersion(version).build();
  }
}
