/**
 * `{ ...context, ...change }` for one node, but faster. The V8 of Node 20 gives a copy of a copy a new hidden class, and soon copies
 * field by field. Copies of one and the same object are block copies. So changes go into a draft, and each context is a copy of that.
 */
export class Draft {
  private fields: object = {};
  /** The context that the draft equals. After a jump in time a node goes on from another. */
  private latest: object | null = null;

  change<C extends object>(context: C, change: object): C {
    if (context !== this.latest) this.fields = Object.assign({}, context);
    return (this.latest = { ...Object.assign(this.fields, change) }) as C;
  }
}
