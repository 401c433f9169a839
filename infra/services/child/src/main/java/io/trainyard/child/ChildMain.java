package io.trainyard.child;

import java.io.File;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;

/**
 * The main class of every Java child process: {@code ChildMain <main class> <arguments>}. Runs the
 * given main class and shuts this process down once standard input is closed, which also happens
 * when the parent crashes.
 */
public final class ChildMain {
  private ChildMain() {}

  public static void main(String[] args) throws Throwable {
    if (args.length == 0) {
      System.err.println("usage: ChildMain <main class> [arguments]");
      System.exit(2);
    }
    InputStream fromParent = File.separatorChar == '\\' ? PolledInput.ofThisProcess() : System.in;
    new ParentWatch(fromParent, ProcessTerminator.ofThisProcess()).start();
    Method main = Class.forName(args[0]).getMethod("main", String[].class);
    try {
      main.invoke(null, (Object) Arrays.copyOfRange(args, 1, args.length));
    } catch (InvocationTargetException e) {
      throw e.getCause() == null ? e : e.getCause();
    }
  }
}
