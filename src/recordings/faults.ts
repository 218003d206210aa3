import type { Intervention } from "../sim/intervention.ts";
import type { RecordedFault } from "../sdk/recorded.ts";
import { formatIntervention } from "../sim/script-text.ts";
import type { Recording } from "./recording.ts";

export function isCut(what: Intervention): boolean {
  return what.type === "cut" || what.type === "partition" || what.type === "stall";
}

/** Returns each fault with its start and end times. Faults that begin almost together and end together are merged. */
export function listFaults({ entries }: Recording): RecordedFault[] {
  const steps = entries.filter((entry) => entry.kind === "intervention");
  const found: RecordedFault[] = [];
  steps.forEach(({ time: from, what }, i) => {
    if (!isCut(what) && what.type !== "crash" && what.type !== "pause") return;
    const to = steps.slice(i + 1).find((later) => undoes(later.what, what))?.time ?? null;
    const label = formatIntervention(what);
    const last = found.at(-1);
    if (last?.to === to && from - last.from < MERGE_WINDOW)
      found[found.length - 1] = { ...last, label: `${last.label}; ${label}` };
    else found.push({ label, from, to });
  });
  return found;
}

/** Faults that end together are listed as one if they begin less than this far apart, in µs. */
const MERGE_WINDOW = 100_000;

function undoes(later: Intervention, what: Intervention): boolean {
  if ("node" in what)
    return (later.type === "restart" || later.type === "resume") && later.node === what.node;
  if (later.type !== "heal") return "groups" in later && "groups" in what;
  if (later.link === null) return true;
  const ends = [later.link.from, later.link.to];
  const link = (what.type === "cut" || what.type === "stall") && "link" in what ? what.link : null;
  return link !== null && ends.includes(link.from) && ends.includes(link.to);
}
