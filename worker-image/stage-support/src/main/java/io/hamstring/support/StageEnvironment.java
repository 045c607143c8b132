package io.hamstring.support;

import java.nio.file.Path;
import java.time.Clock;

/**
 * What a built-in stage gets from its worker.
 *
 * @param secretsFolder where the pod's Secrets are mounted
 */
public record StageEnvironment(
    Clock clock, Path secretsFolder, WritableMonitoringTopics monitoringTopics) {}
