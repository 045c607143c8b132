package io.hamstring.recovery.partition;

import io.hamstring.stage.InputRecord;

/**
 * Why a record cannot be processed.
 *
 * @param thrown null if nothing was thrown
 * @param attempts how often the record was tried
 */
public record RecordFailure(InputRecord record, String reason, Throwable thrown, int attempts) {}
