/** What the worker and the test driver need to initialize, call and restore a stage. */
package io.hamstring.stage.internal;
