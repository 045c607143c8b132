<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- The formatter checks the layout, and the compiler checks the types. These rules cover the rest. -->
<module name="Checker">
  <property name="charset" value="UTF-8" />
  <!-- An exception is written as @SuppressWarnings("checkstyle:RuleName"), with its reason. -->
  <module name="SuppressWarningsFilter" />

  <module name="TreeWalker">
    <module name="SuppressWarningsHolder" />

    <!-- Likely bugs -->
    <module name="CovariantEquals" />
    <module name="DefaultComesLast" />
    <module name="EmptyStatement" />
    <module name="EqualsHashCode" />
    <module name="FallThrough" />
    <module name="ModifiedControlVariable" />
    <module name="NoFinalizer" />
    <module name="StringLiteralEquality" />
    <module name="UnusedLocalVariable" />
    <module name="AvoidDoubleBraceInitialization" />
    <module name="EmptyCatchBlock">
      <property name="exceptionVariableName" value="expected|ignored" />
    </module>
    <module name="RegexpSinglelineJava">
      <property name="format" value="\.to(Lower|Upper)Case\(\)" />
      <property name="message" value="The result depends on the locale of the machine. Pass Locale.ROOT." />
      <property name="ignoreComments" value="true" />
    </module>
    <module name="RegexpSinglelineJava">
      <property name="format" value="\.until\(\(\) -&gt; true\)" />
      <property name="message" value="This is a sleep. Wait for a condition." />
      <property name="ignoreComments" value="true" />
    </module>

    <!-- Imports -->
    <module name="AvoidStarImport" />
    <module name="IllegalImport" />
    <module name="RedundantImport" />
    <module name="UnusedImports" />

    <!-- Names -->
    <module name="ConstantName" />
    <module name="LambdaParameterName" />
    <module name="LocalFinalVariableName" />
    <module name="LocalVariableName" />
    <module name="MemberName" />
    <module name="MethodName" />
    <module name="OuterTypeFilename" />
    <module name="PackageName" />
    <module name="ParameterName" />
    <module name="PatternVariableName" />
    <module name="RecordComponentName" />
    <module name="TypeName" />

    <!-- Structure -->
    <module name="ArrayTypeStyle" />
    <module name="ModifierOrder" />
    <module name="MultipleVariableDeclarations" />
    <module name="NeedBraces" />
    <module name="OneTopLevelClass" />
    <module name="SimplifyBooleanExpression" />
    <module name="SimplifyBooleanReturn" />
    <module name="UpperEll" />
    <module name="CyclomaticComplexity">
      <property name="max" value="15" />
      <property name="switchBlockAsSingleDecisionPoint" value="true" />
    </module>
    <module name="NestedIfDepth">
      <property name="max" value="2" />
    </module>

    <!-- Comments -->
    <module name="InvalidJavadocPosition" />
    <module name="NonEmptyAtclauseDescription" />
    <module name="MissingJavadocType">
      <property name="tokens" value="CLASS_DEF, INTERFACE_DEF" />
    </module>
    <module name="TodoComment">
      <property name="format" value="\b(TODO|FIXME)\b" />
    </module>
  </module>
</module>
