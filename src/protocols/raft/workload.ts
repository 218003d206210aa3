/** The membership changes that an administrator requests automatically. */
import {
  drawAgain,
  happens,
  pick,
  type DataWorkload,
  type NodeId,
  type Operation,
  type RandomValue,
} from "#sdk";

/** A random series of membership changes. */
export interface MembershipWorkload {
  readonly type: "membership";
  /** The minimum number of voters to leave in the cluster. */
  readonly least: number;
}

export type Workload = DataWorkload | MembershipWorkload;

/**
 * Returns a random change to `voters`, which usually adds or removes one server. With joint consensus (`jointly`), it can
 * also replace the whole set.
 */
export function nextChange(
  { least }: MembershipWorkload,
  random: RandomValue,
  voters: readonly NodeId[],
  servers: readonly NodeId[],
  jointly: boolean,
): Operation {
  const outside = servers.filter((server) => !voters.includes(server));
  if (jointly && happens(drawAgain(random, 1), 0.6)) {
    const wanted = servers.filter((_, i) => happens(drawAgain(random, 10 + i), 0.6));
    if (wanted.length >= least) return { f: "members", value: wanted.join("+") };
  }
  const grow = voters.length <= least || (outside.length > 0 && happens(drawAgain(random, 2), 0.5));
  if (grow && outside.length > 0) return { f: "add", value: pick(drawAgain(random, 3), outside) };
  return { f: "remove", value: pick(drawAgain(random, 4), voters) };
}
