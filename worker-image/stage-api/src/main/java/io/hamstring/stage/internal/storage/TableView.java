package io.hamstring.stage.internal.storage;

/** The base of {@code LookupTable}, which hides the table's store from stage code. */
public abstract class TableView {

  /**
   * @hidden used by the worker
   */
  protected final LookupTableStore store;

  protected TableView(LookupTableStore store) {
    this.store = store;
  }
}
