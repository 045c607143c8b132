package io.hamstring.contract.settings;

/**
 * A lookup table of a stage.
 *
 * @param name the name by which the stage's code requests the table
 * @param topic the topic that contains the rows
 */
public record LookupTableSettings(String name, String topic) {}
