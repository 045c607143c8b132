package io.hamstring.spring;

import java.util.Set;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The starter's properties.
 *
 * @param autoStartup whether processors start when the application is ready
 * @param continueFromDatabase the groups whose offsets are moved back to those stored in their
 *     database at this startup
 */
@ConfigurationProperties("hamstring")
record HamstringProperties(
    @DefaultValue("true") boolean autoStartup, @DefaultValue Set<String> continueFromDatabase) {}
