/**
 * Lookup tables. Keeps a copy of each table's topic in memory, and holds input back until the copy
 * contains every row that was written before that input.
 */
package io.hamstring.recovery.lookup;
