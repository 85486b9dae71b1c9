<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.rediscover</groupId>
  <artifactId>rediscover</artifactId>
  <version>2.0.0</version>
  <packaging>pom</packaging>
  <name>Rediscover</name>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>coursekit/testkit</module>
    <module>coursekit/lessons</module>
    <module>coursekit/raft</module>
    <module>coursekit/simulator</module>
    <module>week01-cache</module>
    <module>week02-ttl-lru</module>
    <module>week03-replication</module>
    <module>week05-sharding</module>
    <module>week07-raft</module>
    <module>exercises</module>
    <module>exercises/project</module>
    <module>solutions/week01-cache</module>
    <module>solutions/week02-ttl-lru</module>
    <module>solutions/week03-replication</module>
    <module>solutions/week05-sharding</module>
    <module>solutions/week07-raft</module>
    <module>solutions/exercises</module>
    <module>plugin-api</module>
    <module>final</module>
    <module>embedded</module>
    <module>exercises/system-design</module>
    <module>solutions/system-design</module>
    <!-- After the server, because it runs its stages against the server's jar. -->
    <module>solutions/project</module>
    <module>benchmark</module>
    <module>coursekit/grader</module>
    <module>coursekit/workshop</module>
  </modules>

  <properties>
    <!-- A warning is an error in what we write, and only a warning in what a learner writes. -->
    <warnings>-Werror</warnings>
    <!-- So is a reference in a comment that leads nowhere. -->
    <doclint>-Xdoclint:reference</doclint>
    <!-- Whose earlier weeks a later week and the server stand on: the reference,
         or yours with -Dlayers=mine. One week at a time: -Dweek02=mine. -->
    <layers>solution</layers>
    <week01>${layers}</week01>
    <week02>${layers}</week02>
    <week03>${layers}</week03>
    <week05>${layers}</week05>
    <week07>${layers}</week07>
    <!-- A class of learners, in a word that its instructor chooses: docs/grading.md. -->
    <cohort></cohort>

    <!-- A solution module runs the tests of the learner's module, and finds the repository here. An IDE
         gives a folder to only one module, so its profiles point this at a folder that does not exist. -->
    <shared.tests>../..</shared.tests>

    <!-- Which tests a build of all modules runs: fast, slow or full. coursekit/testkit/slow-tests.txt and
         the tools' smoke-tests.txt divide them. -->
    <tier>fast</tier>
    <surefire.includes>**/*Test.java,**/*Properties.java</surefire.includes>
    <surefire.excludes>**/*$*</surefire.excludes>

    <!-- False in the modules that other projects depend on. For those, mvn install adds sources
         and Javadoc, and installs a POM without a parent, properties or test dependencies. A
         release adds its url, scm and developers: distribution/release/stage_maven.py. -->
    <internal>true</internal>

    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- The time of every entry in a jar or archive, which makes them reproducible. -->
    <project.build.outputTimestamp>2027-01-04T00:00:00Z</project.build.outputTimestamp>
    <!-- What exec:exec starts: this JDK 25, or the one that find-jdk-25 selects. -->
    <java.program>${java.home}/bin/java</java.program>
    <!-- Learners' runs are short: the quick compiler and the small collector halve their CPU. The
         heap is bounded so that a table that grows for ever says so in seconds. -->
    <test.jvm>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx1g</test.jvm>
    <!-- Some tests replace a final field, which needs an option since JDK 26. JavaCommand reads it too. -->
    <final.fields>--enable-final-field-mutation=ALL-UNNAMED</final.fields>
    <!-- JDK 25 must ignore it in an IDE. .mvn/listener.bsh empties this there, so that a misspelled option fails. -->
    <test.jdk26>-XX:+IgnoreUnrecognizedVMOptions ${final.fields}</test.jdk26>
    <!-- Further options, from -DargLine or from a plugin such as JaCoCo. -->
    <argLine></argLine>

    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <!-- Exactly 1.9.3: the last release before its usage terms changed. -->
    <jqwik.version>1.9.3</jqwik.version>
    <lincheck.version>3.7</lincheck.version>
    <!-- Lincheck reads the JDK's classes with it, so keep it at the newest release. -->
    <asm.version>9.11.1</asm.version>
    <netty.version>4.2.22.Final</netty.version>
    <jmh.version>1.37</jmh.version>
    <caffeine.version>3.3.1</caffeine.version>
    <archunit.version>1.5.0</archunit.version>
    <jspecify.version>1.0.1</jspecify.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.ow2.asm</groupId>
        <artifactId>asm-bom</artifactId>
        <version>${asm.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>net.jqwik</groupId>
        <artifactId>jqwik</artifactId>
        <version>${jqwik.version}</version>
      </dependency>
      <dependency>
        <groupId>net.jqwik</groupId>
        <artifactId>jqwik-engine</artifactId>
        <version>${jqwik.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jetbrains.lincheck</groupId>
        <artifactId>lincheck</artifactId>
        <version>${lincheck.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>com.github.ben-manes.caffeine</groupId>
        <artifactId>caffeine</artifactId>
        <version>${caffeine.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>2.0.20</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>4.7.7</version>
      </dependency>
      <dependency>
        <groupId>com.google.code.gson</groupId>
        <artifactId>gson</artifactId>
        <version>2.14.0</version>
      </dependency>
      <dependency>
        <groupId>org.yaml</groupId>
        <artifactId>snakeyaml</artifactId>
        <version>2.7</version>
      </dependency>
      <dependency>
        <groupId>dev.rediscover</groupId>
        <artifactId>coursekit-testkit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.rediscover</groupId>
        <artifactId>coursekit-lessons</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.rediscover</groupId>
        <artifactId>rediscover-raft</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.rediscover</groupId>
        <artifactId>coursekit-simulator</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <!-- For the commands that are a property alone, such as mvn -Dwatch: .mvn/desk.bsh. -->
    <defaultGoal>test-compile</defaultGoal>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.4.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <!-- path: a week that is not built yet has no folder of classes.
                   classfile: gRPC's classes have annotations that nobody needs to have here. -->
              <arg>-Xlint:all,-path,-classfile</arg>
              <arg>${warnings}</arg>
              <arg>${doclint}</arg>
              <!-- The same class files as from ./course, which then need not compile them again. -->
              <arg>-Xpkginfo:always</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.6.1</version>
          <configuration>
            <argLine>${test.jvm} @{test.jdk26} @{argLine}</argLine>
            <systemPropertyVariables>
              <rediscover.module>${project.artifactId}</rediscover.module>
              <!-- Of the learner: what a line that replays a test needs, and the modules under this one. -->
              <rediscover.layers>${rediscover.layers}</rediscover.layers>
              <rediscover.layers.mine>${rediscover.layers.mine}</rediscover.layers.mine>
              <rediscover.skipGiven>${rediscover.skipGiven}</rediscover.skipGiven>
              <rediscover.cohort>${cohort}</rediscover.cohort>
              <!-- Parallel test JVMs must not write one file. The first shares it with an IDE. -->
              <jqwik.database>target/jqwik-database-${surefire.forkNumber}</jqwik.database>
              <!-- Libraries that log find no logger in a test, and need not say so. -->
              <slf4j.internal.verbosity>ERROR</slf4j.internal.verbosity>
            </systemPropertyVariables>
            <trimStackTrace>true</trimStackTrace>
            <statelessTestsetInfoReporter>
              <disable>true</disable>
            </statelessTestsetInfoReporter>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-toolchains-plugin</artifactId>
          <version>3.3.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.6.4</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <!-- First, for the profile "module". -->
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
        <version>3.4.0</version>
        <executions>
          <execution>
            <id>sources</id>
            <phase>install</phase>
            <goals>
              <goal>jar-no-fork</goal>
            </goals>
            <configuration>
              <skipSource>${internal}</skipSource>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <!-- Which tests run, and what the build says: see there. -->
            <?m2e ignore?>
            <id>course</id>
            <goals>
              <goal>bsh-property</goal>
            </goals>
            <configuration>
              <properties>
                <property>skipTests</property>
              </properties>
              <source>
                top = project.hasParent() ? project.getParent() : project;
                root = top.getBasedir().getCanonicalFile();
                source(new File(root, ".mvn/module.bsh").getPath());
                source(new File(root, ".mvn/course.bsh").getPath());
              </source>
            </configuration>
          </execution>
          <execution>
            <?m2e ignore?>
            <id>module-clean</id>
            <inherited>false</inherited>
            <phase>pre-clean</phase>
            <goals>
              <goal>bsh-property</goal>
            </goals>
            <configuration>
              <source>
                top = project;
                root = top.getBasedir().getCanonicalFile();
                source(new File(root, ".mvn/module.bsh").getPath());
              </source>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.6.3</version>
        <executions>
          <execution>
            <id>maven</id>
            <inherited>false</inherited>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.8,)</version>
                  <message>Rediscover is built with Maven 3.8 or later; this is Maven ${maven.version}. Please install a newer Maven.</message>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
          <execution>
            <id>jqwik</id>
            <!-- It reads the dependencies, so it must come after the fork of the profile "module". -->
            <phase>process-sources</phase>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <bannedDependencies>
                  <excludes>
                    <exclude>net.jqwik</exclude>
                  </excludes>
                  <includes>
                    <include>net.jqwik:*:[1.9.3]</include>
                  </includes>
                  <message>Rediscover uses jqwik 1.9.3 and no other: it is the last release before its usage terms changed.</message>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- These three follow the source plugin in the install phase, so that no earlier phase pays for them. -->
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
        <version>3.12.0</version>
        <executions>
          <execution>
            <id>javadoc</id>
            <phase>install</phase>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration>
              <skip>${internal}</skip>
              <doclint>none</doclint>
              <quiet>true</quiet>
              <use>false</use>
              <additionalJOptions>
                <option>-J-XX:TieredStopAtLevel=1</option>
                <option>-J-XX:ActiveProcessorCount=1</option>
                <option>--no-fonts</option>
              </additionalJOptions>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.8.0</version>
        <executions>
          <execution>
            <id>flatten</id>
            <phase>install</phase>
            <goals>
              <goal>flatten</goal>
            </goals>
            <configuration>
              <skip>${internal}</skip>
              <flattenMode>ossrh</flattenMode>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-install-plugin</artifactId>
        <executions>
          <execution>
            <id>default-install</id>
            <phase>none</phase>
          </execution>
          <execution>
            <id>install</id>
            <phase>install</phase>
            <goals>
              <goal>install</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- mvn package -Pdist -pl distribution: the release archives. See docs/install.md. -->
      <id>dist</id>
      <modules>
        <module>distribution</module>
      </modules>
    </profile>
    <profile>
      <!-- Collects the jars of the Python package, for python/setup.py. See docs/python.md. -->
      <id>python</id>
      <modules>
        <module>python</module>
      </modules>
    </profile>
    <profile>
      <!-- mvn test -Pacceptance -pl acceptance: uses the last commit from outside the checkout. -->
      <id>acceptance</id>
      <modules>
        <module>acceptance</module>
      </modules>
    </profile>
    <profile>
      <!-- mvn verify -Pfull: the fast and the slow tier. -->
      <id>full</id>
      <properties>
        <tier>full</tier>
      </properties>
    </profile>
    <profile>
      <!-- The proof of the course, in coursekit/workshop, reads the reports of all tests. -->
      <id>course</id>
      <properties>
        <tier>full</tier>
      </properties>
    </profile>
    <profile>
      <!-- Surefire and JaCoCo read the model's property, which Maven 3 does not replace with -DargLine. -->
      <id>arg-line</id>
      <activation>
        <property>
          <name>argLine</name>
        </property>
      </activation>
      <properties>
        <argLine>${argLine}</argLine>
      </properties>
    </profile>
    <profile>
      <!-- Measures a structure with JMH: mvn -q test-compile -pl solutions/week01-cache
           -Dbench=StoreBench -->
      <id>bench</id>
      <activation>
        <property>
          <name>bench</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <!-- The benchmarks once more, and always, with JMH's annotation processor. -->
                <id>benchmarks</id>
                <phase>test-compile</phase>
                <goals>
                  <goal>testCompile</goal>
                </goals>
                <configuration>
                  <testIncludes>
                    <testInclude>**/*Bench.java</testInclude>
                  </testIncludes>
                  <annotationProcessorPaths>
                    <path>
                      <groupId>org.openjdk.jmh</groupId>
                      <artifactId>jmh-generator-annprocess</artifactId>
                      <version>${jmh.version}</version>
                    </path>
                  </annotationProcessorPaths>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>bench</id>
                <phase>test-compile</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <skip>${skipTests}</skip>
                  <executable>${java.program}</executable>
                  <classpathScope>test</classpathScope>
                  <inheritIo>true</inheritIo>
                  <commandlineArgs>-classpath %classpath dev.rediscover.lessons.build.BenchMain ${bench} -rf csv -rff "${project.build.directory}/bench.csv"</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Runs a measurement of a week: mvn -q test-compile -pl solutions/week01-cache
           -Dlab=dev.rediscover.store.LayoutLab; what it takes comes in quotes: "-Dargs=a b" -->
      <id>lab</id>
      <activation>
        <property>
          <name>lab</name>
        </property>
      </activation>
      <properties>
        <args></args>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>lab</id>
                <phase>test-compile</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <!-- In the named module only. -->
                  <skip>${skipTests}</skip>
                  <executable>${java.program}</executable>
                  <classpathScope>test</classpathScope>
                  <inheritIo>true</inheritIo>
                  <commandlineArgs>-classpath %classpath ${lab} ${args}</commandlineArgs>
                  <!-- Where Maven was started: what it writes is there, as with every other program. -->
                  <workingDirectory>${user.dir}</workingDirectory>
                  <!-- Whatever it ended with, it has said why itself; a lesson says: kill -9. -->
                  <successCodes>
                    <successCode>0</successCode>
                    <successCode>1</successCode>
                    <successCode>2</successCode>
                    <successCode>130</successCode>
                    <successCode>137</successCode>
                    <successCode>143</successCode>
                  </successCodes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- ./course prepare: downloads what Maven would otherwise fetch only on first use. -->
      <id>prepare</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <inherited>false</inherited>
                <phase>validate</phase>
                <goals>
                  <goal>help</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-toolchains-plugin</artifactId>
            <executions>
              <execution>
                <inherited>false</inherited>
                <phase>validate</phase>
                <goals>
                  <goal>help</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-source-plugin</artifactId>
            <executions>
              <execution>
                <inherited>false</inherited>
                <phase>validate</phase>
                <goals>
                  <goal>help</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-clean-plugin</artifactId>
            <executions>
              <execution>
                <inherited>false</inherited>
                <phase>validate</phase>
                <goals>
                  <goal>help</goal>
                </goals>
              </execution>
            </executions>
            <!-- For the benchmarks. The plugin does not use it, but Maven downloads both. -->
            <dependencies>
              <dependency>
                <groupId>org.openjdk.jmh</groupId>
                <artifactId>jmh-generator-annprocess</artifactId>
                <version>${jmh.version}</version>
              </dependency>
            </dependencies>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The build of ./serve. A skipped goal would still resolve its plugin and the test
           libraries. The test kit and the simulator have this profile too. -->
      <id>no-tests</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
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
      <!-- Lets .mvn/module.bsh restart a build of a single module at the root. Maven 3 resolves the other
           modules before the first goal, and would fail there, but the phases that a goal forks run even
           earlier. source:jar serves only as such a goal. A build at the root unbinds both executions. -->
      <id>module</id>
      <activation>
        <file>
          <missing>${basedir}/.mvn/module.bsh</missing>
        </file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-source-plugin</artifactId>
            <executions>
              <execution>
                <?m2e ignore?>
                <id>fork</id>
                <phase>validate</phase>
                <goals>
                  <goal>jar</goal>
                </goals>
                <configuration>
                  <skipSource>true</skipSource>
                </configuration>
              </execution>
              <execution>
                <?m2e ignore?>
                <id>fork-clean</id>
                <phase>pre-clean</phase>
                <goals>
                  <goal>jar</goal>
                </goals>
                <configuration>
                  <skipSource>true</skipSource>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- A week's second source root, for the files that contain no exercise. -->
      <id>given</id>
      <activation>
        <file>
          <exists>${basedir}/src/given/java</exists>
        </file>
      </activation>
      <properties>
        <given.sources>src/given/java</given.sources>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <?m2e execute onConfiguration?>
                <id>given</id>
                <phase>generate-sources</phase>
                <goals>
                  <goal>bsh-property</goal>
                </goals>
                <configuration>
                  <source>source(new File(project.getBasedir(), "../.mvn/given.bsh").getPath());</source>
                </configuration>
              </execution>
              <execution>
                <!-- Never runs. IntelliJ IDEA's import runs no script, but reads this goal's sources. -->
                <?m2e ignore?>
                <id>given-intellij</id>
                <phase>none</phase>
                <goals>
                  <goal>add-source</goal>
                </goals>
                <configuration>
                  <sources>
                    <source>${given.sources}</source>
                  </sources>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- .mvn/given.bsh has found a replaced file, so IntelliJ IDEA must use its copy too. -->
      <id>given-replaced</id>
      <activation>
        <file>
          <exists>${basedir}/target/given-sources</exists>
        </file>
      </activation>
      <properties>
        <given.sources>target/given-sources</given.sources>
      </properties>
    </profile>
    <profile>
      <!-- The import of Eclipse and VS Code. -->
      <id>eclipse</id>
      <activation>
        <property>
          <name>m2e.version</name>
        </property>
      </activation>
      <properties>
        <shared.tests>none</shared.tests>
      </properties>
      <build>
        <!-- They compile on every save, and must not replace the classes of a running build. -->
        <directory>${project.basedir}/target/ide</directory>
      </build>
    </profile>
    <profile>
      <!-- The import of IntelliJ IDEA. Its Maven panel sets idea.version too, but not this property. -->
      <id>intellij</id>
      <activation>
        <property>
          <name>idea.maven.embedder.version</name>
        </property>
      </activation>
      <properties>
        <shared.tests>none</shared.tests>
      </properties>
    </profile>
    <profile>
      <!-- Maven was started by an older JDK: .mvn/jdk.bsh finds a JDK 25 for the compiler and the tests. -->
      <id>find-jdk-25</id>
      <activation>
        <jdk>(,25)</jdk>
      </activation>
      <properties>
        <java.program>java</java.program>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-toolchains-plugin</artifactId>
            <executions>
              <execution>
                <?m2e ignore?>
                <id>select</id>
                <phase>initialize</phase>
                <goals>
                  <goal>select-jdk-toolchain</goal>
                </goals>
                <configuration>
                  <version>[25,)</version>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs combine.children="append">
                <arg>-J-XX:TieredStopAtLevel=1</arg>
                <!-- Makes the serial collector the default, which the user's choice may replace. -->
                <arg>-J-XX:ActiveProcessorCount=1</arg>
              </compilerArgs>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The same for a JRE, which the plugin must not select for its version. -->
      <id>find-jdk-for-jre</id>
      <activation>
        <file>
          <missing>${java.home}/lib/ct.sym</missing>
        </file>
      </activation>
      <properties>
        <java.program>java</java.program>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-toolchains-plugin</artifactId>
            <executions>
              <execution>
                <?m2e ignore?>
                <id>select</id>
                <phase>initialize</phase>
                <goals>
                  <goal>select-jdk-toolchain</goal>
                </goals>
                <configuration>
                  <version>[25,)</version>
                  <useJdk>Never</useJdk>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
