/**
 * A faster `{ ...context, ...change }` for one node. In Node 20, V8 gives a copy of a copy a new hidden class and soon
 * falls back to copying field by field, whereas repeated copies of the same object are block copies. This class
 * therefore applies changes to one mutable draft and copies each new context from it.
 */
export class Draft {
  private fields: object = {};
  /** The context that the draft currently equals. After a seek, the node continues from a different context. */
  private latest: object | null = null;

  change<C extends object>(context: C, change: object): C {
    if (context !== this.latest) this.fields = Object.assign({}, context);
    return (this.latest = { ...Object.assign(this.fields, change) }) as C;
  }
}
