/**
 * Each note of a replica as a sentence: to a child (friends who each have a notebook of their own and write in it whenever they
 * like, also when no post comes), and to an expert with the source.
 */
import type { NodeId } from "../../../kernel/behavior.ts";
import { formatVector, type VersionVector } from "../../../structures/version-vector.ts";
import { plural } from "../../../text/plural.ts";
import type { LogEvents } from "../../notes.ts";
import type { Update } from "../messages.ts";

/** An update by name, and what its object says afterwards. */
interface About extends Pick<Update, "origin" | "key" | "asked"> {
  readonly update: string;
  readonly value: string;
}

/** By origin, how many of its updates a payload brings. */
interface Merged {
  readonly from: NodeId;
  readonly news: readonly { readonly origin: NodeId; readonly count: number }[];
}

interface SentAgain {
  readonly to: readonly NodeId[];
  readonly updates: readonly string[];
}

/** `cart = milk tea`; what is empty shows as such. */
const shown = ({ key, value }: About) => `${key} = ${value === "" ? "nothing" : value}`;

export const logEvents = {
  updated: (node, data: About & Update) => ({
    label: data.asked,
    eli5: `${node} writes “${data.asked}” into its own notebook, and asks nobody. There it says ${shown(data)} now.`,
    expert: `${node} does ${data.asked} as ${data.update} at the source, without coordination: ${shown(data)}.`,
    source: "Shapiro et al. 2011: updates at the source, without synchronisation",
  }),
  delivered: (node, data: About) => ({
    label: `${data.update} takes effect`,
    eli5: `${node} hears from ${data.origin} of “${data.asked}” and does the same. There it says ${shown(data)} now.`,
    expert: `${data.update} (${data.asked}) takes effect at ${node}, its causes first: ${shown(data)}.`,
    source: "Shapiro et al. 2011: operation-based objects",
  }),
  merged(node, { from, news }: Merged) {
    const count = news.reduce((sum, item) => sum + item.count, 0);
    const by = news.map((item) => `${item.origin} +${item.count}`).join(", ");
    return {
      label: "merges",
      eli5: `${node} lays the notebook of ${from} beside its own and copies what it lacks: ${plural(count, "{n} change", "{n} changes")}.`,
      expert: `${node} merges the payload of ${from}, with ${plural(count, "{n} update", "{n} updates")} that it had not seen (${by}): the join of both.`,
      source: "Shapiro et al. 2011: state-based objects, monotonic semilattice",
    };
  },
  copy: (node, { update, asked, origin }: About) => ({
    label: `knows ${update}`,
    eli5: `${node} has done “${asked}” of ${origin} already and does it no second time.`,
    expert: `${update} has taken effect at ${node}: a copy, and only acknowledged.`,
    source: "Shapiro et al. 2011: operation-based objects are delivered exactly once",
    weight: "detail",
  }),
  again: (node, data: About) => ({
    label: `${data.update} a second time`,
    eli5: `${node} hears once more of “${data.asked}” of ${data.origin}, and does it once more! There it says ${shown(data)} now.`,
    expert: `A copy of ${data.update} (${data.asked}) takes effect at ${node} again: ${shown(data)}.`,
    source: "Shapiro et al. 2011: operation-based objects are delivered exactly once",
    weight: "turn",
  }),
  early: (node, { update, asked, origin, missing }: About & { readonly missing: string[] }) => ({
    label: `${update} waits`,
    eli5: `${node} hears of “${asked}” of ${origin}, but something that came before is missing. It waits for that.`,
    expert: `${update} waits at ${node} for its causes ${missing.join(", ")}.`,
    source: "Birman et al. 1991, CBCAST",
  }),
  "sent-again": (node, { to, updates }: SentAgain) => ({
    label: "sends again",
    eli5: `${node} has not heard that its news came to ${to.join(", ")}, and writes again.`,
    expert: `${node} has no acknowledgement from ${to.join(", ")} and sends ${updates.join(", ")} again.`,
    source: "Shapiro et al. 2011: operation-based objects need reliable broadcast",
  }),
  woke: (node, { seen }: { readonly seen: VersionVector }) => ({
    label: "wakes up",
    eli5: `${node} wakes up and opens its notebook. All is still in it.`,
    expert: `${node} restarts from disk, having seen ${formatVector(seen)}.`,
    source: "Shapiro et al. 2011: a process may crash and recover, its memory intact",
  }),
} satisfies LogEvents;
