<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.rediscover</groupId>
    <artifactId>rediscover</artifactId>
    <version>3.0.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>coursekit-grader</artifactId>
  <description>The program behind ./course grade.</description>

  <properties>
    <module.path>coursekit.grader</module.path>
    <surefire.includes>none</surefire.includes>
    <surefire.includesFile>${tool.tests}</surefire.includesFile>
    <forkCount>2</forkCount>
    <test.seconds>180</test.seconds>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.rediscover</groupId>
      <artifactId>coursekit-lessons</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.rediscover</groupId>
      <artifactId>coursekit-simulator</artifactId>
    </dependency>
    <!-- This builds every week's reference, and brings the libraries of week 8. -->
    <dependency>
      <groupId>dev.rediscover</groupId>
      <artifactId>solution-week07-raft</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- Nothing here stands on the drills; this builds them before they are graded. -->
    <dependency>
      <groupId>dev.rediscover</groupId>
      <artifactId>solution-exercises</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>provided</scope>
    </dependency>
    <!-- This builds the project track's reference, on which the grader tries the stages first. -->
    <dependency>
      <groupId>dev.rediscover</groupId>
      <artifactId>solution-project</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- The grader's reports and records. -->
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
      <version>${snakeyaml.version}</version>
    </dependency>
    <!-- The grader's rosters and gradebooks. -->
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-csv</artifactId>
      <version>${commons-csv.version}</version>
    </dependency>
    <!-- Submissions in tar archives. -->
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
      <version>1.28.0</version>
    </dependency>
    <!-- What tests of the weeks are compiled with. -->
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
    </dependency>
    <dependency>
      <groupId>com.github.ben-manes.caffeine</groupId>
      <artifactId>caffeine</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jetbrains.lincheck</groupId>
      <artifactId>lincheck</artifactId>
    </dependency>
  </dependencies>
</project>
