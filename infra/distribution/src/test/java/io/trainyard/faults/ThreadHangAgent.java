package io.trainyard.faults;

import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** A Java agent that makes the training thread of a worker hang after its next step. */
public final class ThreadHangAgent {
  private static final String CLASS = ThreadHangAgent.class.getName().replace('.', '/') + ".class";

  private ThreadHangAgent() {}

  /**
   * @param folder for the agent's jar file
   */
  static void attach(long pid, Path folder) throws Exception {
    Path jar = agent(folder);
    VirtualMachine machine = VirtualMachine.attach(Long.toString(pid));
    try {
      machine.loadAgent(jar.toString(), "io.trainyard.node.worker.training.EngineTrainingListener");
    } finally {
      machine.detach();
    }
  }

  private static Path agent(Path folder) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest
        .getMainAttributes()
        .put(new Attributes.Name("Agent-Class"), ThreadHangAgent.class.getName());
    manifest.getMainAttributes().putValue("Can-Redefine-Classes", "true");
    Path jar = folder.resolve("hang.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
        InputStream self =
            Objects.requireNonNull(
                ThreadHangAgent.class.getClassLoader().getResourceAsStream(CLASS))) {
      out.putNextEntry(new JarEntry(CLASS));
      self.transferTo(out);
    }
    return jar;
  }

  /** Runs in the other JVM. Java cannot suspend a thread, so this replaces a method. */
  public static void agentmain(String className, Instrumentation jvm) throws Exception {
    Class<?> type = Class.forName(className);
    ClassFile files = ClassFile.of();
    try (InputStream in = type.getResourceAsStream(type.getSimpleName() + ".class")) {
      byte[] hanging =
          files.transformClass(
              files.parse(Objects.requireNonNull(in).readAllBytes()),
              ClassTransform.transformingMethods(
                  method -> method.methodName().equalsString("stepDone"),
                  (method, part) -> {
                    if (part instanceof CodeModel) {
                      method.withCode(code ->
                          code.invokestatic(
                                  ClassDesc.of(ThreadHangAgent.class.getName()),
                                  "hang",
                                  ConstantDescs.MTD_void)
                              .return_());
                    } else {
                      method.with(part);
                    }
                  }));
      jvm.redefineClasses(new ClassDefinition(type, hanging));
    }
  }

  public static void hang() {
    new Semaphore(0).acquireUninterruptibly();
  }
}
