<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.trainyard</groupId>
  <artifactId>trainyard</artifactId>
  <version>0.8.0</version>
  <packaging>pom</packaging>
  <name>Trainyard</name>
  <description>Distributed training of neural networks, watched and steered live.</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <!--
    Two modules build at a time (.mvn/maven.config). A module that uses the files of another must depend on it.
    If both need the same library, one waits for the other's downloads; that file lifts Maven's limit of a minute for this.
    It also keeps Maven from contacting the repositories that the poms of libraries name, only to ask what they contain.
  -->
  <modules>
    <module>infra/dependencies</module>
    <module>infra/services/child</module>
    <module>infra/services/kafka</module>
    <module>infra/services/cassandra</module>
    <module>infra/services/redis</module>
    <module>worker-node/contract</module>
    <module>worker-node/system</module>
    <module>worker-node/client</module>
    <module>infra/local-cluster</module>
    <module>worker-node/simd</module>
    <module>worker-node/data</module>
    <module>worker-node/engine</module>
    <module>worker-node/store</module>
    <module>worker-node/run-protocol</module>
    <module>worker-node/common</module>
    <module>worker-node/rest-api</module>
    <module>worker-node/worker</module>
    <module>worker-node/master</module>
    <module>worker-node/node</module>
    <module>desktop-app</module>
    <module>infra/cli</module>
    <module>infra/tools</module>
    <module>infra/distribution</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-23T00:00:00Z</project.build.outputTimestamp>

    <!--
      What Trainyard is made of; docs/contribute/development.md lists the coordinates. Newer versions exist of:
      - JavaCPP, OpenBLAS: these are the ones that DL4J was built against;
      - ONNX Runtime, DJL's tokenizers: they lack the library for Macs with Intel processors.
    -->
    <openjfx.version>27.0.1.1</openjfx.version>
    <controlsfx.version>11.2.7</controlsfx.version>
    <jfreechart-fx.version>2.0.2</jfreechart-fx.version>
    <atlantafx.version>3.0.0</atlantafx.version>
    <ikonli.version>12.4.0</ikonli.version>
    <kafka.version>4.4.0</kafka.version>
    <java-driver.version>4.19.4</java-driver.version>
    <lettuce.version>7.9.0.RELEASE</lettuce.version>
    <sqlite-jdbc.version>3.55.0.0</sqlite-jdbc.version>
    <dl4j.version>1.0.0-M2.1</dl4j.version>
    <!-- What DL4J's natives were built against; these three move together. -->
    <javacpp.version>1.5.7</javacpp.version>
    <openblas.version>0.3.19-1.5.7</openblas.version>
    <vertx.version>5.2.3</vertx.version>

    <netty.version>4.2.22.Final</netty.version>
    <jackson.version>2.23.1</jackson.version>
    <micrometer.version>1.18.1</micrometer.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <log4j.version>2.26.1</log4j.version>
    <jline.version>4.7.1</jline.version>
    <jna.version>5.19.1</jna.version>
    <picocli.version>4.7.7</picocli.version>
    <okhttp.version>5.5.1</okhttp.version>
    <failsafe.version>3.3.2</failsafe.version>
    <fastcsv.version>4.4.1</fastcsv.version>
    <juniversalchardet.version>2.5.2</juniversalchardet.version>
    <protobuf.version>4.37.1</protobuf.version>
    <imageio-webp.version>3.15.3</imageio-webp.version>
    <jflac.version>1.5.2</jflac.version>
    <jlayer.version>1.0.1</jlayer.version>
    <jollyday.version>1.9.3</jollyday.version>
    <jorbis.version>0.0.17</jorbis.version>
    <metadata-extractor.version>2.22.0</metadata-extractor.version>
    <parquet.version>1.18.2</parquet.version>
    <smallrye-config.version>4.3.1</smallrye-config.version>
    <zstd.version>1.6.0-3</zstd.version>
    <swagger-ui.version>5.36.0</swagger-ui.version>
    <pcollections.version>5.0.0</pcollections.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jboss-logging.version>3.6.3.Final</jboss-logging.version>
    <asm.version>9.11.1</asm.version>
    <reactive-streams.version>1.0.4</reactive-streams.version>
    <jspecify.version>1.0.1</jspecify.version>
    <!-- The services of a local cluster, with the versions that docker-compose.yml has, too. -->
    <kafka-broker.version>4.4.0</kafka-broker.version>
    <cassandra.version>5.0.9</cassandra.version>
    <embedded-redis.version>1.4.4</embedded-redis.version>

    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.1</awaitility.version>
    <archunit.version>1.5.1</archunit.version>
    <testfx.version>4.0.18</testfx.version>
    <!-- The examples in exported models name this version, too. -->
    <onnxruntime.version>1.23.2</onnxruntime.version>
    <!-- Later versions have no native library for Macs with Intel processors. -->
    <tokenizers.version>0.29.0</tokenizers.version>
    <!-- Newer than the tokenizers, which it only helps to load: it fixes CVE-2025-0851. -->
    <djl-api.version>0.31.1</djl-api.version>

    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <google-java-format.version>2.0.0</google-java-format.version>

    <!-- The packages need the bills of materials only of the modules that have a class path in them. -->
    <installer.skipBom>true</installer.skipBom>
    <!-- Warnings of the compiler and of Error Prone fail the build. -->
    <compiler.warnings>-Werror</compiler.warnings>

    <!-- The JVMs in which unit tests run at a time. Long tests of real services run in one, because they share what they start. -->
    <test.forks>2</test.forks>
    <!--
      Most tests end before the optimising compiler pays off, and it would take up to half of their processor time.
      Without it, the JVM reserves too little room for compiled code.
    -->
    <test.jit>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=160m</test.jit>
    <!-- Instead of that, for tests that train: what NodeJvmTuning sets for a node's training, but vectors keep their bounds checks. -->
    <test.simd>--add-modules=jdk.incubator.vector -XX:Tier4InvocationThreshold=1000000 -XX:Tier4CompileThreshold=2000000 -XX:Tier4BackEdgeThreshold=10000000 -XX:Tier3InvokeNotifyFreqLog=13 -XX:Tier3BackedgeNotifyFreqLog=19 -XX:ProfileMaturityPercentage=0 -XX:CompileCommand=quiet -XX:CompileCommand=CompileThresholdScaling,io.trainyard.engine.*::*,0.1 -XX:CompileCommand=CompileThresholdScaling,io.trainyard.data.item.*::*,0.1 -XX:CompileCommand=CompileThresholdScaling,sun.security.provider.*::*,0.02 -XX:CompileCommand=CompileThresholdScaling,io.trainyard.simd.*::*,0.001 -XX:CompileCommand=BackgroundCompilation,io.trainyard.simd.*::*,false -XX:CompileCommand=dontinline,io.trainyard.simd.*::* -XX:CompileCommand=dontinline,io.trainyard.data.threads.ComputeThreads::*</test.simd>
    <!-- As CurrentJava.FLAGS. -->
    <test.native>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</test.native>
    <!-- JVM options that only one operating system has. -->
    <test.os/>
    <!-- Extra JVM options of a module's tests. -->
    <test.jvm>-XX:+UseSerialGC</test.jvm>
    <!-- How long a test waits for a condition. It only ends a test that hangs, so it suits a busy computer. -->
    <test.patience>PT3M</test.patience>
    <!-- JUnit tags of the tests to run: all but these two groups, which have a profile each. -->
    <test.groups/>
    <test.excludedGroups>long,fault</test.excludedGroups>
    <!-- What tests print goes into their reports, and each suite has a folder for them. -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <test.suite>quick</test.suite>
    <test.reports>${project.build.directory}/test-reports/${test.suite}</test.reports>
    <!-- Whether each class gets a line, and not only each module. -->
    <test.progress>false</test.progress>
    <!-- A test that is chosen by name is in one module only. TestSummary fails if it is in none. -->
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
    <failsafe.failIfNoSpecifiedTests>false</failsafe.failIfNoSpecifiedTests>
  </properties>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <!-- Otherwise the JVM generates code for each concatenation at its first use, which slows every start. -->
            <compilerArgument>-XDstringConcat=inline</compilerArgument>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <archive>
              <manifest>
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.22.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
          <executions>
            <!-- For modules that run in a JVM of their own: what their class path is made of. -->
            <execution>
              <id>lib</id>
              <phase>process-classes</phase>
              <goals>
                <goal>copy-dependencies</goal>
              </goals>
              <configuration>
                <!-- Our own jars do not exist yet in this phase; the distribution adds them. -->
                <excludeGroupIds>io.trainyard</excludeGroupIds>
                <includeScope>runtime</includeScope>
                <outputDirectory>${project.build.directory}/lib</outputDirectory>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <forkCount>${test.forks}</forkCount>
            <argLine>${test.jit} ${test.native} ${test.os} ${test.jvm}</argLine>
            <tempDir>surefire-${test.suite}</tempDir>
            <groups>${test.groups}</groups>
            <excludedGroups>${test.excludedGroups}</excludedGroups>
            <trimStackTrace>false</trimStackTrace>
            <reportsDirectory>${test.reports}</reportsDirectory>
            <printSummary>${test.progress}</printSummary>
            <systemPropertyVariables>
              <awaitility.defaultTimeout>${test.patience}</awaitility.defaultTimeout>
              <!-- By default, each wait takes at least 100 ms. -->
              <awaitility.defaultPollInterval>PT0.02S</awaitility.defaultPollInterval>
              <!-- Otherwise each answer of a stub server waits 40 ms between its head and its body. -->
              <sun.net.httpserver.nodelay>true</sun.net.httpserver.nodelay>
            </systemPropertyVariables>
            <environmentVariables>
              <!-- As in a worker: more native threads make small networks slower. -->
              <OMP_NUM_THREADS>1</OMP_NUM_THREADS>
            </environmentVariables>
            <!-- Not the file system's, which differs from machine to machine. -->
            <runOrder>alphabetical</runOrder>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <argLine>${test.jit} ${test.native} ${test.os} ${test.jvm}</argLine>
            <tempDir>surefire-${test.suite}</tempDir>
            <groups>${test.groups}</groups>
            <excludedGroups>${test.excludedGroups}</excludedGroups>
            <trimStackTrace>false</trimStackTrace>
            <reportsDirectory>${test.reports}</reportsDirectory>
            <printSummary>${test.progress}</printSummary>
            <systemPropertyVariables>
              <awaitility.defaultTimeout>${test.patience}</awaitility.defaultTimeout>
            </systemPropertyVariables>
            <environmentVariables>
              <!-- As in a worker: more native threads make small networks slower. -->
              <OMP_NUM_THREADS>1</OMP_NUM_THREADS>
              <TRAINYARD_WRITE_ARCHIVES>false</TRAINYARD_WRITE_ARCHIVES>
            </environmentVariables>
            <runOrder>alphabetical</runOrder>
            <summaryFile>${test.reports}/failsafe-summary.xml</summaryFile>
            <!-- A test JVM stops its services when it exits. On a busy machine this takes more than the default of 30 s. -->
            <forkedProcessExitTimeoutInSeconds>300</forkedProcessExitTimeoutInSeconds>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
        <plugin>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <groupId>io.github.git-commit-id</groupId>
          <artifactId>git-commit-id-maven-plugin</artifactId>
          <version>10.1.1</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <java>
              <googleJavaFormat>
                <version>${google-java-format.version}</version>
              </googleJavaFormat>
            </java>
          </configuration>
        </plugin>
        <plugin>
          <!--
            Writes target/bom.json, which names the libraries of each module for scanners and for our packages.
            Only the profiles bom and installer use it, because hashing all jars takes more than a minute.
          -->
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.3</version>
          <executions>
            <execution>
              <phase>package</phase>
              <goals>
                <goal>makeBom</goal>
              </goals>
              <configuration>
                <outputFormat>json</outputFormat>
                <includeLicenseText>false</includeLicenseText>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>

  <profiles>
    <profile>
      <!-- Modules keep what only their tests need in a profile like this, so that ./trainyard does not download it. -->
      <id>tests</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <goals>
                  <goal>integration-test</goal>
                  <goal>verify</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Maven would download Surefire only to skip it. -->
      <id>no-tests</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Each JDK adds warnings. Only those of JDK 25, for which the code is written, fail the build. -->
      <id>newer-jdk</id>
      <activation>
        <jdk>[26,)</jdk>
      </activation>
      <properties>
        <compiler.warnings>-Xlint:none</compiler.warnings>
      </properties>
    </profile>
    <profile>
      <!-- For Apple silicon, DL4J's maintainer recommends a newer OpenBLAS than the one that it was built against. -->
      <id>apple-silicon</id>
      <activation>
        <os>
          <family>mac</family>
          <arch>aarch64</arch>
        </os>
      </activation>
      <properties>
        <javacpp.version>1.5.8</javacpp.version>
        <openblas.version>0.3.21-1.5.8</openblas.version>
      </properties>
    </profile>
    <profile>
      <!-- Huge pages save page faults while the heap of a new JVM fills. -->
      <id>linux</id>
      <activation>
        <os>
          <name>linux</name>
        </os>
      </activation>
      <properties>
        <test.os>-XX:+UseTransparentHugePages</test.os>
      </properties>
      <!-- Without a locale, Java can name files only in ASCII. The start script sets one for the program. -->
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-surefire-plugin</artifactId>
              <configuration>
                <environmentVariables>
                  <LC_ALL>C.UTF-8</LC_ALL>
                </environmentVariables>
              </configuration>
            </plugin>
            <plugin>
              <artifactId>maven-failsafe-plugin</artifactId>
              <configuration>
                <environmentVariables>
                  <LC_ALL>C.UTF-8</LC_ALL>
                </environmentVariables>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <profile>
      <!-- Packages with a Java of their own, and what they are made of: installer/README.md. -->
      <id>installer</id>
      <modules>
        <module>installer</module>
      </modules>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <configuration>
              <skip>${installer.skipBom}</skip>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Lists the libraries of each module for scanners: docs/contribute/data-formats.md. -->
      <id>bom</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Compares all libraries with the National Vulnerability Database: docs/contribute/data-formats.md. -->
      <id>vulnerabilities</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.owasp</groupId>
            <artifactId>dependency-check-maven</artifactId>
            <version>13.1.0</version>
            <configuration>
              <failBuildOnCVSS>7</failBuildOnCVSS>
              <nvdApiKeyEnvironmentVariable>NVD_API_KEY</nvdApiKeyEnvironmentVariable>
              <!-- Needs an account. -->
              <ossIndexAnalyzerEnabled>false</ossIndexAnalyzerEnabled>
            </configuration>
            <executions>
              <execution>
                <phase>compile</phase>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Only the tests that take long: real services and whole trainings. -->
      <id>long</id>
      <properties>
        <test.suite>long</test.suite>
        <test.progress>true</test.progress>
        <test.groups>long</test.groups>
        <test.excludedGroups>fault</test.excludedGroups>
      </properties>
    </profile>
    <profile>
      <!-- Only the tests that break the running program: docs/contribute/fault-tests.md. -->
      <id>faults</id>
      <properties>
        <test.suite>faults</test.suite>
        <test.progress>true</test.progress>
        <test.groups>fault</test.groups>
        <test.excludedGroups>none</test.excludedGroups>
      </properties>
    </profile>
    <profile>
      <!-- Tests what an earlier build has left, and changes none of it. So several suites can run side by side. -->
      <id>built</id>
      <activation>
        <property>
          <name>built</name>
        </property>
      </activation>
      <properties>
        <maven.main.skip>true</maven.main.skip>
        <maven.gitcommitid.skip>true</maven.gitcommitid.skip>
        <mdep.skip>true</mdep.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-resources-plugin</artifactId>
            <configuration>
              <skip>true</skip>
            </configuration>
          </plugin>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <skip>true</skip>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Each of these fails the build. -->
      <id>lint</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <fork>false</fork>
              <compilerArgs>
                <!-- "path" would warn of missing jars that the manifests of Cassandra's libraries name. -->
                <arg>-Xlint:all,-processing,-serial,-requires-automatic,-classfile,-path</arg>
                <arg>${compiler.warnings}</arg>
                <!-- .ci/run provides this class. Without it, the linters only take longer. -->
                <arg>-XDprocloader=SharedPluginLoader</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <!-- MixedMutabilityReturnType asks for Guava's collections, which we do not use. -->
                <arg>-Xplugin:ErrorProne -XepExcludedPaths:.*/generated-sources/.* -Xep:MixedMutabilityReturnType:OFF -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=io.trainyard -XepOpt:NullAway:JSpecifyMode=false -XepOpt:NullAway:HandleTestAssertionLibraries=true -XepOpt:NullAway:ExcludedFieldAnnotations=org.junit.jupiter.api.io.TempDir</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <!-- Tests hold resources that only live. -->
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>-Xlint:-try</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>validate</phase>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>guards</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireJavaVersion>
                      <version>[25,)</version>
                      <message>Trainyard needs a JDK 25; set JAVA_HOME to one.</message>
                    </requireJavaVersion>
                    <requireMavenVersion>
                      <version>[3.10,)</version>
                    </requireMavenVersion>
                    <dependencyConvergence/>
                    <bannedDependencies>
                      <excludes>
                        <exclude>org.lz4:lz4-java</exclude>
                        <exclude>redis.clients:jedis</exclude>
                        <exclude>com.datastax.oss:java-driver-core</exclude>
                        <exclude>commons-logging:commons-logging</exclude>
                        <exclude>log4j:log4j</exclude>
                      </excludes>
                    </bannedDependencies>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
