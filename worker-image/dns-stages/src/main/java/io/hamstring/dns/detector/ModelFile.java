package io.hamstring.dns.detector;

import ai.onnxruntime.NodeInfo;
import ai.onnxruntime.OnnxJavaType;
import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import ai.onnxruntime.TensorInfo;
import io.hamstring.contract.settings.ConfigSection;
import io.hamstring.contract.settings.InvalidSettingsException;
import java.io.IOException;
import java.nio.FloatBuffer;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A custom model that a stage's settings name.
 *
 * @param sha256 the expected checksum, in lower-case hexadecimal
 */
public record ModelFile(String path, String sha256) {

  public static ModelFile of(ConfigSection config) {
    var model =
        new ModelFile(
            config.requiredText("file"), config.converted("sha256", ModelFile::checksum, null));
    if (!config.has("sha256")) {
      config.problem("sha256", "is required, so that only the intended model is used");
    }
    config.rejectUnknownKeys();
    return model;
  }

  private static String checksum(String text) {
    var checksum = text.toLowerCase(Locale.ROOT);
    if (!checksum.matches("[0-9a-f]{64}")) {
      throw new IllegalArgumentException("must be 64 hexadecimal digits, was '" + text + "'");
    }
    return checksum;
  }

  /**
   * Loads the model after checking its checksum.
   *
   * @throws InvalidSettingsException if the model cannot be used, with the reason and the remedy
   */
  public BinaryClassifier load(int features) {
    var bytes = bytes();
    var checksum = ModelResource.sha256(bytes);
    if (!checksum.equals(sha256)) {
      throw invalidModel(
          "sha256: %s has checksum %s, but %s is configured, so the model is not used"
              .formatted(path, checksum, sha256));
    }
    try {
      return OnnxClassifier.load(bytes, features, checksum);
    } catch (IllegalArgumentException unusable) {
      throw invalidModel("file: " + path + ' ' + unusable.getMessage());
    } catch (LinkageError missing) {
      throw invalidModel(
          "file: ONNX Runtime is not on the class path or has no library for this machine (%s); add com.microsoft.onnxruntime:onnxruntime to the image, or leave config.model out to use the built-in model"
              .formatted(missing));
    }
  }

  private byte[] bytes() {
    try {
      return Files.readAllBytes(Path.of(path));
    } catch (NoSuchFileException e) {
      throw invalidModel("file: " + path + " does not exist; mount it with template.spec.volumes");
    } catch (IOException | InvalidPathException e) {
      throw invalidModel("file: " + path + " cannot be read: " + e.getMessage());
    }
  }

  private static InvalidSettingsException invalidModel(String why) {
    return new InvalidSettingsException("config.model." + why);
  }

  /**
   * A binary classifier in ONNX format, as written by converters for scikit-learn with {@code
   * zipmap} off. It has one input with rows of floats and an output of two floats per row; the
   * second one is the probability of the malicious class.
   */
  record OnnxClassifier(OrtSession session, String input, String output, String checksum)
      implements BinaryClassifier {

    /**
     * @throws IllegalArgumentException if the model cannot be used, with the reason
     */
    static OnnxClassifier load(byte[] model, int features, String checksum) {
      try {
        var options = new OrtSession.SessionOptions();
        options.setIntraOpNumThreads(1);
        options.setInterOpNumThreads(1);
        var session = OrtEnvironment.getEnvironment().createSession(model, options);
        var input = rowsOfFloats(session.getInputInfo(), features);
        if (input.isEmpty() || session.getNumInputs() > 1) {
          throw new IllegalArgumentException(
              "must have one input of rows of %d floats, has %s"
                  .formatted(features, session.getInputInfo()));
        }
        var output = rowsOfFloats(session.getOutputInfo(), 2);
        if (output.isEmpty()) {
          throw new IllegalArgumentException(
              "must have an output of two floats for each row (convert it with zipmap off), has "
                  + session.getOutputInfo());
        }
        return new OnnxClassifier(session, input.get(), output.get(), checksum);
      } catch (OrtException e) {
        throw new IllegalArgumentException("is not a usable ONNX model: " + e.getMessage(), e);
      }
    }

    /** The name of the first tensor with rows of this many floats. */
    private static Optional<String> rowsOfFloats(Map<String, NodeInfo> nodes, int length) {
      return nodes.values().stream()
          .filter(
              node ->
                  node.getInfo() instanceof TensorInfo tensor
                      && tensor.type == OnnxJavaType.FLOAT
                      && tensor.getShape().length == 2
                      && (tensor.getShape()[1] == length || tensor.getShape()[1] < 0))
          .map(NodeInfo::getName)
          .findFirst();
    }

    @Override
    public double probability(double[] row) {
      var floats = new float[row.length];
      for (int i = 0; i < row.length; i++) {
        floats[i] = (float) row[i];
      }
      try (var tensor =
              OnnxTensor.createTensor(
                  OrtEnvironment.getEnvironment(),
                  FloatBuffer.wrap(floats),
                  new long[] {1, row.length});
          var result = session.run(Map.of(input, tensor))) {
        var answer = (float[][]) result.get(output).orElseThrow().getValue();
        return answer[0][1];
      } catch (OrtException e) {
        throw new IllegalStateException("the model failed: " + e.getMessage(), e);
      }
    }
  }
}
