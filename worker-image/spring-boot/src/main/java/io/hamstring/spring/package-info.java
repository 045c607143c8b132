/**
 * Spring Boot integration for the Hamstring library. Inject {@link
 * io.hamstring.spring.ProcessorBuilders} to create processors. All other types are internal.
 */
package io.hamstring.spring;
