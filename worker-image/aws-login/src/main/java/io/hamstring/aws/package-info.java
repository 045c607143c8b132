/** The login to Amazon MSK. Kafka loads it by name, so other logins load nothing of AWS's SDK. */
package io.hamstring.aws;
