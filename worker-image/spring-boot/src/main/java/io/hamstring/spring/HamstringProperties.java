package io.hamstring.spring;

import java.util.Set;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The starter's properties.
 *
 * @param autoStartup whether processors start when the application is ready
 * @param continueFromDatabase the groups that go back to where their database is, at this start
 */
@ConfigurationProperties("hamstring")
record HamstringProperties(
    @DefaultValue("true") boolean autoStartup, @DefaultValue Set<String> continueFromDatabase) {}
