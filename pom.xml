<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.rediscover</groupId>
  <artifactId>rediscover</artifactId>
  <version>3.0.0</version>
  <packaging>pom</packaging>
  <name>Rediscover</name>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>coursekit/verdict</module>
    <module>coursekit/testkit</module>
    <module>coursekit/lessons</module>
    <module>coursekit/raft</module>
    <module>coursekit/simulator</module>
    <module>coursekit/starter-parent</module>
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

    <!-- Which tests run: coursekit/README.md explains these, and the execution "select-tests". -->
    <pl>${session.request.selectedProjects}</pl>
    <started.in>${project.artifactId} ${project.file.canonicalPath}|${session.request.pom.canonicalPath}</started.in>
    <request>${pl} ${session.userProperties}</request>
    <!-- The module's folder, with a dot for each slash, and a pattern for a -pl that names it. -->
    <module.path>none</module.path>
    <named>.*(?:[\[ /\\+?](?&lt;!solutions.)(?i:${module.path})(?:[/\\](?:pom.xml|\.)?)?|:${project.artifactId})[,\]].*</named>
    <!-- A pattern for the artifacts that are tested without -pl. -->
    <tested.without.pl>(?!mine-)\S+</tested.without.pl>
    <tier>fast</tier>
    <surefire.includes>**/*Test.java,**/*Properties.java</surefire.includes>
    <surefire.excludes>**/*$*</surefire.excludes>
    <failIfNoTests>true</failIfNoTests>

    <!-- False in the modules that other projects depend on. For those, mvn install adds sources
         and Javadoc, and installs a POM without a parent, properties or test dependencies. A
         release adds its url, scm and developers: distribution/release/stage_maven.py. -->
    <internal>true</internal>

    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- The time of every entry in a jar or archive, which makes them reproducible. -->
    <project.build.outputTimestamp>2027-01-08T00:00:00Z</project.build.outputTimestamp>
    <!-- Learners' runs are short: the quick compiler and the small collector halve their CPU. The
         heap is bounded so that a table that grows for ever says so in seconds. -->
    <test.jvm>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx1g</test.jvm>
    <!-- The time limit of a test without @Timeout. Modules that no learner edits raise it, because
         there it only has to end a hang, and must not fail a test on a slow machine. -->
    <test.seconds>30</test.seconds>
    <!-- Some tests replace a final field, which needs an option since JDK 26. JavaCommand reads it too. -->
    <final.fields>--enable-final-field-mutation=ALL-UNNAMED</final.fields>
    <!-- JDK 25 must ignore that option. -->
    <test.jdk26>-XX:+IgnoreUnrecognizedVMOptions ${final.fields}</test.jdk26>
    <!-- Further options, from -DargLine or from a plugin such as JaCoCo. -->
    <argLine></argLine>
    <test.collector></test.collector>
    <!-- The profiles below change these. -->
    <find.jdk>none</find.jdk>
    <jdk.bin>${java.home}/bin/</jdk.bin>
    <no.tests>false</no.tests>
    <skips.learners.code>false</skips.learners.code>

    <!-- Exactly 1.9.3: the last release before its usage terms changed. -->
    <jqwik.version>1.9.3</jqwik.version>
    <!-- Lincheck reads the JDK's classes with it, so keep it at the newest release. -->
    <asm.version>9.11.1</asm.version>
    <jmh.version>1.37</jmh.version>
    <ratis.version>3.3.0</ratis.version>
    <jedis-mock.version>1.1.11</jedis-mock.version>
    <lettuce.version>7.7.0.RELEASE</lettuce.version>
    <logback.version>1.6.10</logback.version>
    <commons-csv.version>1.14.1</commons-csv.version>
    <snakeyaml.version>2.7</snakeyaml.version>
    <slf4j.version>2.0.20</slf4j.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>6.1.3</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>4.2.22.Final</version>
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
        <version>3.27.7</version>
      </dependency>
      <dependency>
        <groupId>org.jetbrains.lincheck</groupId>
        <artifactId>lincheck</artifactId>
        <version>3.7</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>com.github.ben-manes.caffeine</groupId>
        <artifactId>caffeine</artifactId>
        <version>3.3.1</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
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
        <groupId>commons-io</groupId>
        <artifactId>commons-io</artifactId>
        <version>2.20.0</version>
      </dependency>
      <dependency>
        <!-- Commons Text needs a later version than Commons Compress does. -->
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-lang3</artifactId>
        <version>3.20.0</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-server</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-grpc</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-metrics-default</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>redis.clients</groupId>
        <artifactId>jedis</artifactId>
        <version>8.0.2</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-registry-prometheus</artifactId>
        <version>1.17.2</version>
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

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <version>1.0.1</version>
    </dependency>
  </dependencies>

  <build>
    <!-- A command without a goal must reach the enforcer, too. -->
    <defaultGoal>test</defaultGoal>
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
            <argLine>${test.jvm} @{test.collector} ${test.jdk26} @{argLine}</argLine>
            <excludesFile>${maven.multiModuleProjectDirectory}/coursekit/testkit/${excluded.tests}</excludesFile>
            <systemPropertyVariables>
              <rediscover.module>${project.artifactId}</rediscover.module>
              <rediscover.request>${session.request.goals} ${pl}</rediscover.request>
              <rediscover.summary>${maven.test.redirectTestOutputToFile}</rediscover.summary>
              <rediscover.cohort>${cohort}</rediscover.cohort>
              <junit.jupiter.execution.timeout.default>${test.seconds} s</junit.jupiter.execution.timeout.default>
              <rediscover.property.seconds>${test.seconds}</rediscover.property.seconds>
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
      <!-- First, for the profile "outside-root". -->
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
        <version>3.4.0</version>
        <executions>
          <execution>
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
            <?m2e ignore?>
            <id>select-tests</id>
            <goals>
              <goal>regex-properties</goal>
            </goals>
            <configuration>
              <!-- Each value begins with two results. It keeps the first if the rest matches. -->
              <regexPropertySettings>
                <regexPropertySetting>
                  <!-- -am adds the dependencies of the named modules, whose tests must not run. -->
                  <name>maven.test.skip</name>
                  <value>false true ${project.artifactId} ${pl}</value>
                  <regex>(\S+) \S+ (?:${tested.without.pl} \[]|${named})|\S+ (\S+) .*</regex>
                  <replacement>$1$2</replacement>
                </regexPropertySetting>
                <regexPropertySetting>
                  <!-- Only a build without -pl has a fast tier. -->
                  <name>excluded.tests</name>
                  <value>slow-tests.txt no-tests.txt ${tier} ${pl}</value>
                  <regex>(\S+) \S+ fast \[]|\S+ (\S+) .*</regex>
                  <replacement>$1$2</replacement>
                </regexPropertySetting>
                <regexPropertySetting>
                  <!-- In that tier, a course tool runs only the tests that it lists. -->
                  <name>tool.tests</name>
                  <value>smoke-tests.txt ../testkit/all-tests.txt ${tier} ${pl}</value>
                  <regex>(\S+) \S+ fast \[]|\S+ (\S+) .*</regex>
                  <replacement>$1$2</replacement>
                </regexPropertySetting>
                <regexPropertySetting>
                  <!-- Without -pl, the test kit prints a summary in place of the tests' output. -->
                  <name>maven.test.redirectTestOutputToFile</name>
                  <value>true false ${project.artifactId} ${pl}</value>
                  <regex>(\S+) \S+ (?!mine-)\S+ \[]|\S+ (\S+) .*</regex>
                  <replacement>$1$2</replacement>
                </regexPropertySetting>
                <regexPropertySetting>
                  <!-- A JVM refuses to start with two collectors, so the user's choice replaces ours. -->
                  <name>test.collector</name>
                  <value>-XX:-UseSerialGC ${env.JAVA_TOOL_OPTIONS} ${env.JDK_JAVA_OPTIONS} ${env._JAVA_OPTIONS}</value>
                  <regex>(?s)(\S+) .*\+Use(?!Serial)\w+GC\b.*|.+</regex>
                  <replacement>$1</replacement>
                </regexPropertySetting>
              </regexPropertySettings>
            </configuration>
          </execution>
          <execution>
            <?m2e ignore?>
            <!-- settings.xml serves all of a user's projects, so it may activate a profile that is
                 not defined here. The enforcer would mistake that for a misspelled -P. -->
            <id>ignore-profiles-of-other-projects</id>
            <goals>
              <goal>bsh-property</goal>
            </goals>
            <configuration>
              <source>
                // Maven 3 has added -P to these settings, so read the files again.
                if ("${maven.version}".startsWith("3.")) {
                  builder = session.lookup("org.apache.maven.settings.MavenSettingsBuilder");
                  settings = builder.buildSettings(session.getRequest());
                }
                undefined = new ArrayList(settings.getActiveProfiles());
                undefined.removeAll(settings.getProfilesAsMap().keySet());
                session.getProjectBuildingRequest().getActiveProfileIds().removeAll(undefined);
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
            <id>command</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <failFast>true</failFast>
              <rules>
                <requireMavenVersion>
                  <version>[3.8,)</version>
                  <message>Rediscover is built with Maven 3.8 or later; this is Maven ${maven.version}. Please install a newer Maven.</message>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[11,)</version>
                  <message>Rediscover needs JDK 25. Set JAVA_HOME to it, or run ./course doctor.</message>
                </requireJavaVersion>
                <requireProperty>
                  <property>started.in</property>
                  <regex>rediscover .*|(?!\S+ (.*)\|\1$).*</regex>
                  <regexMessage>Run Maven in the repository's root, and name this module there: mvn test -pl :${project.artifactId}</regexMessage>
                </requireProperty>
                <!-- Each of these commands would otherwise pass without doing what it says. -->
                <requireProfileIdsExist/>
                <evaluateBeanshell>
                  <!-- .mvn/maven.config adds -am. -->
                  <condition>!"${session.request.makeBehavior}".equals("make-both")</condition>
                  <message>-amd would skip the dependents' tests. Name each module instead, as in: mvn test -pl final,embedded</message>
                </evaluateBeanshell>
                <requireProperty>
                  <property>request</property>
                  <regex>(?s)(?!\[] .*[{ ]week=).*</regex>
                  <regexMessage>-Dweek needs -pl and the week's module. Or run: ./course test week${week}</regexMessage>
                </requireProperty>
                <requireProperty>
                  <property>request</property>
                  <regex>(?s)(?!\[] .*[{ ]exercise=).*</regex>
                  <regexMessage>-Dexercise needs -pl and the exercise's module. Or run: ./course test ${exercise}</regexMessage>
                </requireProperty>
                <requireProperty>
                  <property>request</property>
                  <regex>(?s)(?!\[] .*[{ ](stage|from)=).*</regex>
                  <regexMessage>-Dstage and -Dfrom need -pl exercises/project. Or run: ./course test ${stage}</regexMessage>
                </requireProperty>
                <requireProperty>
                  <property>request</property>
                  <regex>(?s)(?!.*[{ ](?!(layers|week0[12357])=(mine|solution)[,}])((?i:layers?|week[\w-]+)=|[\w.]+=mine[,}])).*</regex>
                  <regexMessage>Use -Dlayers=mine for all your earlier weeks, or one of -Dweek01, -Dweek02, -Dweek03, -Dweek05 and -Dweek07. The value is mine or solution.</regexMessage>
                </requireProperty>
                <requireProperty>
                  <property>request</property>
                  <regex>(?s)(?!.*[{ ](watch|blame|doctor|reset|compare|mock|update|lab|bench|race|start)=).*</regex>
                  <regexMessage>Maven only compiles, tests and packages. For everything else, run: ./course --help</regexMessage>
                </requireProperty>
                <requireProperty>
                  <property>pl</property>
                  <regex>(?!.*\w[/\\]+\.\.|.*\w[/\\]\.?[/\\]).*</regex>
                  <regexMessage>Give -pl the module's plain path, as in: mvn test -pl week01-cache</regexMessage>
                </requireProperty>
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
      <plugin>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <executions>
          <execution>
            <?m2e ignore?>
            <!-- Maven prints the ID if it finds no JDK. -->
            <id>Rediscover needs JDK 25. Set JAVA_HOME to it, or run ./course doctor</id>
            <phase>${find.jdk}</phase>
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
            <configuration>
              <version>[25,)</version>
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
        <version>3.1.4</version>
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
      <!-- mvn verify -Pfull, or -Dfull: the fast and the slow tier. -->
      <id>full</id>
      <activation>
        <property>
          <name>full</name>
        </property>
      </activation>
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
      <!-- The build of ./serve. A skipped goal would still resolve its plugin and the test
           libraries. -->
      <id>no-tests</id>
      <properties>
        <no.tests>true</no.tests>
      </properties>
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
      <!-- ./course: writes the class paths and the settings of each module's tests, for BuildRecord. -->
      <id>class-path</id>
      <properties>
        <skips.learners.code>true</skips.learners.code>
        <layers.name>layers</layers.name>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>test-path</id>
                <goals>
                  <goal>build-classpath</goal>
                </goals>
                <configuration>
                  <outputProperty>test.path</outputProperty>
                </configuration>
              </execution>
              <execution>
                <id>runtime-path</id>
                <goals>
                  <goal>build-classpath</goal>
                </goals>
                <configuration>
                  <includeScope>runtime</includeScope>
                  <outputProperty>runtime.path</outputProperty>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-resources-plugin</artifactId>
            <executions>
              <execution>
                <id>class-path</id>
                <phase>process-test-classes</phase>
                <goals>
                  <goal>copy-resources</goal>
                </goals>
                <configuration>
                  <outputDirectory>${project.build.directory}/class-path/${layers.name}-${maven.test.skip}</outputDirectory>
                  <overwrite>true</overwrite>
                  <escapeWindowsPaths>false</escapeWindowsPaths>
                  <resources>
                    <resource>
                      <directory>${maven.multiModuleProjectDirectory}/coursekit/launcher</directory>
                      <includes>
                        <include>class-path.txt</include>
                      </includes>
                      <filtering>true</filtering>
                    </resource>
                  </resources>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- In a module's folder, Maven 3 fails to find the other modules before the enforcer can
           print the right command. The phases that a goal forks run earlier, and source:jar is such a goal. -->
      <id>outside-root</id>
      <activation>
        <file>
          <missing>${user.dir}/.mvn/jvm.config</missing>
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
            </executions>
          </plugin>
        </plugins>
      </build>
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
      <!-- Maven was started by an older JDK, so the compiler and the tests get an installed JDK 25. -->
      <id>find-jdk-25</id>
      <activation>
        <jdk>(,25)</jdk>
      </activation>
      <properties>
        <find.jdk>validate</find.jdk>
        <jdk.bin></jdk.bin>
      </properties>
      <build>
        <plugins>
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
        <find.jdk>validate</find.jdk>
        <jdk.bin></jdk.bin>
        <toolchain.jdk.mode>Never</toolchain.jdk.mode>
      </properties>
    </profile>
  </profiles>
</project>
