/**
 * The read/write register model for the online linearizability search.
 *
 * A configuration is one way that the operations so far could have taken effect. As in Lowe 2017 ("Testing for
 * linearizability", just-in-time linearization), an operation takes effect as late as possible: when it returns, or
 * when a returning read needs it.
 *
 * A register lets us defer even more, because a write that is immediately overwritten doesn't have to be decided at
 * that time. Call a point at which some write took effect an *instant*. Any other write that was pending at an instant
 * could have taken effect just before it. The latest instant is always the best choice, because an operation that was
 * pending at an earlier instant and is still pending was also pending at the latest one. So we track only whether each
 * operation began after the latest instant, in which case it is *fresh*. The search never enumerates subsets, and a
 * write with an unknown outcome costs nothing until a read returns its value.
 */

/** An operation that hasn't returned, or a write whose outcome will never be known. */
export interface Pending {
  readonly id: number;
  readonly f: "read" | "write";
  /** The value being written. */
  readonly value: unknown;
}

export interface Configuration {
  readonly value: unknown;
  /** The IDs of pending writes that have taken effect, in ascending order. */
  readonly done: readonly number[];
  /** The IDs of pending operations that began after the most recent write took effect. */
  readonly fresh: readonly number[];
  /**
   * The values that each pending read could return: every value that the register held, however briefly, while the read
   * was pending.
   */
  readonly reads: readonly {
    readonly id: number;
    readonly seen: readonly unknown[];
  }[];
}

/** Returns the configuration in which the register holds `value` and nothing is pending. */
export function holding(value: unknown): Configuration {
  return { value, done: [], fresh: [], reads: [] };
}

export function invoke(at: Configuration, op: Pending): Configuration {
  return {
    ...at,
    fresh: [...at.fresh, op.id],
    reads: op.f === "read" ? [...at.reads, { id: op.id, seen: [at.value] }] : at.reads,
  };
}

/**
 * Makes the write take effect now. Clears `fresh`, which lists the operations that began after the latest write took
 * effect.
 */
function setNow(at: Configuration, write: Pending): Configuration {
  return {
    value: write.value,
    done: withNumber(at.done, write.id),
    fresh: [],
    reads: at.reads.map((read) => ({ id: read.id, seen: withValue(read.seen, write.value) })),
  };
}

/**
 * Makes the write take effect retroactively, just before the most recent write, which overwrote it. Returns null if the
 * write began too late for that.
 */
function passedOver(at: Configuration, write: Pending): Configuration | null {
  if (at.fresh.includes(write.id)) return null;
  return {
    ...at,
    done: withNumber(at.done, write.id),
    reads: at.reads.map((read) =>
      at.fresh.includes(read.id) ? read : { id: read.id, seen: withValue(read.seen, write.value) },
    ),
  };
}

/**
 * Handles a read that returns `value`. Returns the resulting configurations, one for each way that the read could have
 * seen the value.
 */
export function returnRead(
  at: Configuration,
  id: number,
  value: unknown,
  pending: Iterable<Pending>,
): Configuration[] {
  const saw = (configuration: Configuration) =>
    configuration.reads.find((read) => read.id === id)?.seen.includes(value) ?? false;
  if (saw(at)) return [forget(at, id)];
  const ways: Configuration[] = [];
  for (const write of pending) {
    if (write.f !== "write" || write.value !== value || at.done.includes(write.id)) continue;
    ways.push(forget(setNow(at, write), id));
    const before = passedOver(at, write);
    if (before !== null && saw(before)) ways.push(forget(before, id));
  }
  return ways;
}

/**
 * Handles a write that returns successfully. Returns the resulting configurations, one for each way that the write
 * could have taken effect by now.
 */
export function returnWrite(at: Configuration, write: Pending): Configuration[] {
  if (at.done.includes(write.id)) return [forget(at, write.id)];
  const before = passedOver(at, write);
  const now = forget(setNow(at, write), write.id);
  return before === null ? [now] : [now, forget(before, write.id)];
}

/**
 * Handles a write that failed by removing it from the configuration. Returns an empty list if the configuration assumed
 * that the write had taken effect.
 */
export function withdraw(at: Configuration, id: number): Configuration[] {
  return at.done.includes(id) ? [] : [forget(at, id)];
}

/** Removes all references to an operation from the configuration. */
export function forget(at: Configuration, id: number): Configuration {
  return {
    value: at.value,
    done: at.done.filter((value) => value !== id),
    fresh: at.fresh.filter((value) => value !== id),
    reads: at.reads.filter((read) => read.id !== id),
  };
}

/**
 * Returns true if configuration `a` allows every future result that `b` does, which makes `b` redundant. For example,
 * they may be the same except that `b` has used up unknown-outcome writes that `a` still has available.
 */
export function dominates(
  a: Configuration,
  b: Configuration,
  unknown: (id: number) => boolean,
): boolean {
  return (
    a.value === b.value &&
    a.done.every((id) => b.done.includes(id)) &&
    b.done.every((id) => a.done.includes(id) || unknown(id)) &&
    a.fresh.every((id) => b.fresh.includes(id) || b.done.includes(id)) &&
    b.reads.every((read) => {
      const own = a.reads.find((candidate) => candidate.id === read.id);
      return own !== undefined && read.seen.every((value) => own.seen.includes(value));
    })
  );
}

function withNumber(numbers: readonly number[], number: number): readonly number[] {
  return numbers.includes(number) ? numbers : [...numbers, number].sort((a, b) => a - b);
}

function withValue(values: readonly unknown[], value: unknown): readonly unknown[] {
  return values.includes(value) ? values : [...values, value];
}
