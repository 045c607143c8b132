package io.hamstring.e2e.image;

import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtProvider;
import java.awt.image.BufferedImage;
import java.beans.IntrospectionException;
import java.beans.Introspector;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.module.ModuleFinder;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Month;
import java.util.Locale;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import javax.imageio.ImageIO;

/**
 * A Java agent that uses parts of the runtime which only a user's stage needs, and prints the
 * results.
 */
public final class RuntimeProbe {

  private RuntimeProbe() {}

  public static void premain(String options) throws IOException, IntrospectionException {
    print("charset", Charset.defaultCharset());
    print(
        "file name",
        Files.createFile(Files.createTempDirectory("probe").resolve("bücher"))
            .toRealPath()
            .getFileName());
    print("EBCDIC", new String(new byte[] {(byte) 0xc1}, "IBM1047"));
    print("German", String.format(Locale.GERMANY, "%tB %,.1f", Month.MARCH, 1234.5));
    print(
        "bean property",
        Introspector.getBeanInfo(Object.class).getPropertyDescriptors()[0].getName());
    var picture = new BufferedImage(1, 1, BufferedImage.TYPE_INT_RGB);
    print("PNG written", ImageIO.write(picture, "png", OutputStream.nullOutputStream()));
    print("Java SE", ModuleFinder.ofSystem().find("java.se").isPresent());
    print(
        "ONNX Runtime uses the CPU",
        OrtEnvironment.getAvailableProviders().contains(OrtProvider.CPU));
  }

  /** Writes a jar with the agent's class for the option {@code -javaagent}. */
  static Path writeAgent(Path jar, Class<?> agent) throws IOException {
    var manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", agent.getName());
    var entry = agent.getName().replace('.', '/') + ".class";
    try (var out = new JarOutputStream(Files.newOutputStream(jar), manifest);
        var bytes = agent.getResourceAsStream("/" + entry)) {
      out.putNextEntry(new JarEntry(entry));
      bytes.transferTo(out);
    }
    return jar;
  }

  private static void print(String name, Object result) {
    System.out.println(name + ": " + result);
  }
}
