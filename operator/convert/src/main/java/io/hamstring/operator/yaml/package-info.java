/**
 * Reads users' YAML files with size limits, line numbers and explanations of syntax errors. Start
 * with {@code YamlReader}.
 */
package io.hamstring.operator.yaml;
