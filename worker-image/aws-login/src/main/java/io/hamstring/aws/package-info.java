/**
 * IAM authentication for Amazon MSK. Kafka loads it by name, so other mechanisms load no AWS SDK
 * classes.
 */
package io.hamstring.aws;
