/**
 * Admission decisions, settings and the certificate of the validating webhook. Start with {@code
 * AdmissionReviewHandler}, which applies the operator's validation before a pipeline is stored.
 */
package io.hamstring.operator.webhook;
