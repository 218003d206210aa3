/** An acceptor’s state and the pure functions that update it. */
import { ruleOn, type Boot, type Micros, type NodeId } from "#sdk";
import type { Ballot, Proposal, PaxosMessage } from "./messages.ts";

/** An acceptor's parameters. Times are local µs. */
export interface AcceptorConfig {
  /** How long a disk write takes. */
  readonly write: Micros;
}

export interface Reply {
  readonly to: NodeId;
  readonly message: PaxosMessage;
}

/** Replies that are waiting for a disk write to finish. */
interface Withheld {
  /** When the write finishes, on the monotonic clock. */
  readonly due: Micros;
  readonly sends: readonly Reply[];
}

/** What survives a crash. */
export interface AcceptorDisk {
  /** The highest ballot that the acceptor has promised, or 0 for none. */
  readonly promised: Ballot;
  /** The last accepted proposal. As long as promises are kept, it also has the highest ballot. */
  readonly accepted: Proposal | null;
}

export interface AcceptorContext extends AcceptorDisk {
  readonly id: NodeId;
  readonly learners: readonly NodeId[];
  readonly config: AcceptorConfig;
  readonly rules: Readonly<Record<string, boolean>>;
  /** The waiting replies, in the order of their writes. */
  readonly withheld: readonly Withheld[];
}

export function startAcceptor({ id, members, config, settings, disk }: Boot): AcceptorContext {
  const { promised = 0, accepted = null } = disk as Partial<AcceptorDisk>;
  return {
    id,
    learners: members["learner"] ?? [],
    config: config as AcceptorConfig,
    rules: settings.rules,
    promised,
    accepted,
    withheld: [],
  };
}

/** An acceptor can accept a proposal unless it has promised a higher ballot (P1a). */
export function mayAccept(context: AcceptorContext, { number }: Pick<Proposal, "number">): boolean {
  return number >= context.promised || !ruleOn(context, "promise");
}

/** An acceptor promises only a ballot that is higher than all the ones it has promised. */
export function mayPromise({ promised }: AcceptorDisk, { number }: Pick<Proposal, "number">) {
  return number > promised;
}

export function promise({ promised }: AcceptorDisk, { number }: Pick<Proposal, "number">) {
  return { promised: Math.max(promised, number) };
}

/** Accepting a proposal also promises its ballot. */
export function accept({ promised }: AcceptorDisk, { number, value }: Proposal): AcceptorDisk {
  return { promised: Math.max(promised, number), accepted: { number, value } };
}

export function acceptorDisk({ promised, accepted }: AcceptorDisk) {
  return { promised, accepted };
}
