/** Checks, creates and reads the changelog topics of stateful stages. */
package io.hamstring.kafka.changelog;
