/**
 * The operator's entry points and its Kubernetes client. Start with {@code OperatorMain}, which
 * runs either {@code HamstringOperator} or a one-off command.
 */
package io.hamstring.operator;
