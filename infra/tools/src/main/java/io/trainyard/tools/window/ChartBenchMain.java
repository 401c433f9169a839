package io.trainyard.tools.window;

import io.trainyard.contract.codec.Json;
import java.io.PrintStream;
import java.util.concurrent.CountDownLatch;
import javafx.application.Platform;

/**
 * Measures charts and prints the result as JSON, alone on standard output. The only argument is the
 * duration of each measurement in seconds.
 */
public final class ChartBenchMain {
  private ChartBenchMain() {}

  public static void main(String[] args) throws Exception {
    PrintStream out = System.out;
    System.setOut(System.err);
    CountDownLatch started = new CountDownLatch(1);
    Platform.startup(started::countDown);
    started.await();
    Platform.setImplicitExit(false);
    out.println(Json.text(new ChartBench(Integer.parseInt(args[0])).run()));
    out.flush();
    System.exit(0);
  }
}
