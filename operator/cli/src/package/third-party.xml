<?xml version="1.0" encoding="UTF-8"?>
<!-- Collects the broker's jars, the notices and the bill of materials for the package in target/third-party. -->
<project default="notices">
  <property name="modules" location="${project.build.directory}/../../../worker-image" />
  <property name="folder" location="${project.build.directory}/third-party" />
  <property name="kafka" location="${modules}/broker/target/kafka-${kafka.version}" />
  <property name="broker" location="${folder}/lib/kafka-${kafka.version}" />
  <!-- Maven writes no bill of materials while it is offline. -->
  <available property="has-bill" file="${project.build.directory}/bom.json" />
  <loadfile property="command-jars" srcfile="${project.build.directory}/cli-classpath.txt" encoding="UTF-8" />

  <!-- The broker has a class path of its own. A manifest leads it to the jars that it shares with the command. -->
  <target name="broker">
    <delete dir="${folder}" />
    <pathconvert property="command-names" pathsep=",">
      <path path="${command-jars}" />
      <flattenmapper />
    </pathconvert>
    <copy todir="${broker}">
      <fileset dir="${kafka}" excludes="${command-names}" />
    </copy>
    <pathconvert property="shared" pathsep=" " dirsep="/">
      <sort>
        <fileset dir="${kafka}" includes="${command-names}" />
      </sort>
      <map from="${kafka}" to=".." />
    </pathconvert>
    <jar destfile="${broker}/hamstring-shared-jars.jar" modificationtime="2026-01-01T00:00:00">
      <manifest>
        <attribute name="Class-Path" value="${shared}" />
      </manifest>
    </jar>
  </target>

  <target name="notices" depends="broker" if="has-bill">
    <path id="shipped">
      <path path="${command-jars}" />
      <sort>
        <fileset dir="${kafka}" />
      </sort>
    </path>
    <java sourcefile="${modules}/image/ThirdPartyNotices.java" classpath="${command-jars}" fork="true" failonerror="true">
      <jvmarg value="-XX:TieredStopAtLevel=1" />
      <arg file="${folder}" />
      <arg pathref="shipped" />
      <arg file="${project.build.directory}/bom.json" />
      <arg file="${modules}/broker/target/bom.json" />
      <arg file="${modules}/formats/target/bom.json" />
    </java>
  </target>
</project>
