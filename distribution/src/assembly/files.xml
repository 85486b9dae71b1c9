<!-- The file operations of distribution/pom.xml, which supplies the properties. -->
<project name="files">
  <property name="target" location="${project.build.directory}"/>

  <!-- Writes a file in the format of sha256sum, sorted by path. -->
  <macrodef name="sha256sums">
    <attribute name="dir"/>
    <attribute name="includes" default="**"/>
    <attribute name="excludes" default=""/>
    <attribute name="to"/>
    <sequential>
      <checksum algorithm="SHA-256" pattern="{0}  {3}" todir="${target}/sums">
        <fileset dir="target/@{dir}" includes="@{includes}" excludes="@{excludes}" followsymlinks="false"/>
      </checksum>
      <concat destfile="${target}/@{to}" fixlastline="true" eol="lf">
        <sort>
          <fileset dir="${target}/sums"/>
        </sort>
        <filterchain>
          <replacestring from="  target/@{dir}" to="  "/>
          <fixcrlf eol="lf"/>
        </filterchain>
      </concat>
      <delete dir="${target}/sums"/>
    </sequential>
  </macrodef>

  <!-- No file of an earlier build may get into an archive. -->
  <target name="reset">
    <delete dir="${archive.stage}" removeNotFollowedSymlinks="true"/>
    <delete dir="${target}/unpacked"/>
    <delete dir="${target}/sums"/>
    <delete>
      <fileset dir="${target}" includes="rediscover-*,SHA256SUMS*" erroronmissingdir="false"/>
    </delete>
  </target>

  <target name="stage">
    <move file="${archive.stage}/lib/final-${project.version}-standalone.jar" tofile="${archive.stage}/rediscover.jar"/>
    <copy todir="${archive.stage}">
      <fileset dir="src/archive"/>
      <!-- The help, the log and the changelog refer to pages in docs/. -->
      <fileset dir=".." includes="LICENSE,CHANGELOG.md,docs/**"/>
    </copy>
    <copy file="../final/jvm-flags" todir="${archive.stage}/conf"/>
    <copy todir="${archive.stage}/libexec">
      <fileset dir="../coursekit/launcher" includes="collector.sh,collector.cmd,hide-secrets.sh"/>
    </copy>
    <copy todir="${archive.stage}/licenses" includeEmptyDirs="false">
      <fileset dir="${target}/unpacked"/>
      <regexpmapper from="^(.*)-jar/META-INF/(.*)$" to="\1/\2" handledirsep="true"/>
    </copy>
    <sha256sums dir="stage/" excludes="runtime/**" to="SHA256SUMS.portable"/>
    <sha256sums dir="stage/" to="SHA256SUMS.with-runtime"/>
  </target>

  <target name="archive-checksums">
    <sha256sums dir="" includes="${archive.name}*" to="SHA256SUMS"/>
    <delete>
      <fileset dir="${target}" includes="SHA256SUMS.*"/>
    </delete>
  </target>
</project>
