/** Reads the facts that the continuity rules require, without blocking a reconciliation. */
package io.hamstring.operator.continuity.runtime;
