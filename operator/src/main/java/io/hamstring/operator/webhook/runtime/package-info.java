/**
 * Serves the validating webhook over HTTPS and rotates its certificate. Start with {@code
 * ValidatingWebhook}.
 */
package io.hamstring.operator.webhook.runtime;
