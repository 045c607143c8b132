/**
 * IAM authentication for Amazon MSK. Kafka loads the callback handler by its class name, so a
 * worker with another SASL mechanism loads no AWS SDK classes.
 */
package io.hamstring.aws;
