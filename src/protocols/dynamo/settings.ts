import type { Settings } from "#sdk";
import { quorumsOf } from "./state.ts";

/** Returns why no request could succeed with these values of N, R, and W, or null if they're valid. */
export function validateQuorums(settings: Settings): string | null {
  const { n, r, w } = quorumsOf(settings);
  const servers = Number(settings.parameters["servers"]);
  if (n > servers)
    return `a key can’t have N = ${n} replicas on only ${servers} servers; add servers first, or lower N`;
  if (r > n)
    return `a read can’t wait for R = ${r} responses from N = ${n} replicas; lower R first, or raise N`;
  if (w > n)
    return `a write can’t wait for W = ${w} acknowledgments from N = ${n} replicas; lower W first, or raise N`;
  return null;
}
