package io.trainyard.installer;

import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An operating system and a processor, with the names that jars give to files and folders of native
 * code.
 */
record NativePlatform(Os system, Cpu cpu) {
  enum Os {
    LINUX("linux"),
    MAC("darwin|mac|macos|osx"),
    WINDOWS("win|win32|windows"),
    OTHER("aix|android|dragonflybsd|freebsd|openbsd|sunos");

    private final String names;

    Os(String names) {
      this.names = names;
    }
  }

  enum Cpu {
    X86_64("x86[_-]64|amd64|x64"),
    ARM_64("aarch_?64|arm64"),
    OTHER(
        "arm|armel|armv\\d|i?386|x86(?![_-]64)|loongarch64|mips\\w*|ppc\\w*|riscv64|s390x|sparc\\w*");

    private final String names;

    Cpu(String names) {
      this.names = names;
    }
  }

  private static final Pattern NATIVE =
      Pattern.compile(".*(\\.(so|dll|dylib|jnilib|a|exe)|\\.so\\.\\d+|/?redis-server-[^/]*)");

  /** Debug symbols, and what only a linker reads. */
  private static final Pattern FOR_DEVELOPERS =
      Pattern.compile(".*(\\.dSYM/.*|\\.pdb|/windows-x86_64/.*\\.(obj|lib|exp))");

  /** Takes the names that the file {@code release} of a JDK has. */
  static NativePlatform of(String systemName, String cpuName) {
    String name = systemName.toLowerCase(Locale.ROOT);
    Os system =
        name.matches(Os.MAC.names)
            ? Os.MAC
            : name.matches(Os.WINDOWS.names) ? Os.WINDOWS : Os.LINUX;
    return new NativePlatform(system, cpuName.matches(Cpu.ARM_64.names) ? Cpu.ARM_64 : Cpu.X86_64);
  }

  /** Returns whether the classifier of a jar names another platform. */
  boolean isJarOfOtherPlatform(String name) {
    return others().matcher(name).find();
  }

  /** Returns whether a jar entry is of no use on this platform. */
  boolean isUseless(String entry) {
    return isForOtherPlatform(entry) || FOR_DEVELOPERS.matcher(entry).matches();
  }

  /** Returns whether a jar entry is native code for another platform. */
  boolean isForOtherPlatform(String entry) {
    String path = entry.toLowerCase(Locale.ROOT);
    return NATIVE.matcher(path).matches() && others().matcher(path).find();
  }

  static boolean isNative(String entry) {
    return NATIVE.matcher(entry.toLowerCase(Locale.ROOT)).matches();
  }

  private Pattern others() {
    String names =
        Stream.concat(
                Arrays.stream(Os.values()).filter(s -> s != system).map(s -> s.names),
                Arrays.stream(Cpu.values()).filter(c -> c != cpu).map(c -> c.names))
            .collect(Collectors.joining("|"));
    return Pattern.compile("(?<![a-z0-9])(?:" + names + ")(?![a-z0-9])");
  }
}
