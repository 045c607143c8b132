/** Event time between the stages of a sorted chain: progress, time headers and pacing. */
package io.hamstring.recovery.time;
