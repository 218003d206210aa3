/** What an acceptor knows, what of it is on its disk, and the pure functions that move it. */
import { ruleOn, type Boot, type Micros, type NodeId, type TypedEffectParams } from "#sdk";
import type { Ballot, Proposal, PaxosMessage } from "./messages.ts";

/** An acceptor's parameters. Times are local µs. */
export interface AcceptorConfig {
  /** How long its disk takes until what is written is safe. */
  readonly write: Micros;
}

/** Answers that must not leave before what they say is on disk. */
export interface Withheld {
  /** When it will be, by the monotonic clock. */
  readonly due: Micros;
  readonly sends: TypedEffectParams<PaxosMessage>["sendEach"];
}

/** What survives a crash. */
export interface AcceptorDisk {
  /** The highest number that it has promised; 0 for none. It accepts nothing lower. */
  readonly promised: Ballot;
  /** What it has accepted last, which is of the highest number as long as promises are kept. */
  readonly accepted: Proposal | null;
}

export interface AcceptorContext extends AcceptorDisk {
  readonly id: NodeId;
  readonly learners: readonly NodeId[];
  readonly config: AcceptorConfig;
  readonly rules: Readonly<Record<string, boolean>>;
  /** In the order of writing. */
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

/** P1a: it may accept a proposal unless it has promised a higher number. */
export function mayAccept(context: AcceptorContext, { number }: Pick<Proposal, "number">): boolean {
  return number >= context.promised || !ruleOn(context, "promise");
}

/** With it, a promise would be worth something: the number is higher than any promised before. */
export function mayPromise({ promised }: AcceptorDisk, { number }: Pick<Proposal, "number">) {
  return number > promised;
}

export function promise({ promised }: AcceptorDisk, { number }: Pick<Proposal, "number">) {
  return { promised: Math.max(promised, number) };
}

/** An acceptor that accepts a proposal has as good as promised its number. */
export function accept({ promised }: AcceptorDisk, { number, value }: Proposal): AcceptorDisk {
  return { promised: Math.max(promised, number), accepted: { number, value } };
}

export function acceptorDisk({ promised, accepted }: AcceptorDisk) {
  return { promised, accepted };
}
