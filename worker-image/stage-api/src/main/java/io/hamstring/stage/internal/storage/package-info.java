/** The immutable tree behind state stores and lookup tables, and the format of its entries. */
package io.hamstring.stage.internal.storage;
