/**
 * The library in a Spring Boot application. Inject {@link io.hamstring.spring.ProcessorBuilders};
 * the other classes are internal.
 */
package io.hamstring.spring;
