/**
 * A faster way to compute `{ ...context, ...change }` for one node. In Node 20, repeatedly copying the previous copy is
 * slow, because V8 gives each copy a new hidden class and soon falls back to copying field by field. Copying the same
 * object many times stays fast. This class therefore applies changes to one mutable draft object and copies each new
 * context from that.
 */
export class Draft {
  private fields: object = {};
  /**
   * The context that `change` last returned. If a different one is passed in, as after a jump in time, the draft is
   * rebuilt from it.
   */
  private latest: object | null = null;

  change<C extends object>(context: C, change: object): C {
    if (context !== this.latest) this.fields = Object.assign({}, context);
    return (this.latest = { ...Object.assign(this.fields, change) }) as C;
  }
}
