/** The promises’ cards, and what is said when one is broken. */
import type { NodeId } from "../../../kernel/behavior.ts";
import { formatSeconds, type Micros } from "../../../kernel/time.ts";
import { nameOf } from "../messages.ts";

export const invariantInfo = {
  agreement: {
    id: "agreement",
    title: "Agreement: correct replicas execute the same request at each number",
    eli5: "All honest friends write the same wish on the same line.",
    source: "Castro & Liskov 1999 §4.5.1",
  },
  oneCertificate: {
    id: "one-certificate",
    title: "In a view, only one request is prepared for each number",
    eli5: "While one caller is in charge, honest friends never pencil different wishes on one line.",
    source: "Castro & Liskov 1999 §4.2",
  },
  validity: {
    id: "validity",
    title: "Validity: correct replicas execute only what a client has asked for",
    eli5: "No honest friend writes down a wish that nobody has made.",
    source: "Castro & Liskov 1999 §4.2",
  },
};

interface Witness {
  readonly node: NodeId;
  readonly digest: string;
}

export const verdicts = {
  split: (seq: number, a: Witness, b: Witness) => ({
    eli5: `${a.node} and ${b.node} have written different wishes on line ${seq}.`,
    expert: `As #${seq}, ${a.node} has executed “${a.digest}” and ${b.node} “${b.digest}”.`,
  }),
  twoCertificates: (seq: number, view: number, a: Witness, b: Witness) => ({
    eli5: `${a.node} and ${b.node} have pencilled different wishes on line ${seq}.`,
    expert: `As #${seq} of view ${view}, ${a.node} has prepared “${a.digest}” and ${b.node} “${b.digest}”.`,
  }),
  madeUp: (node: NodeId, digest: string, client: NodeId) => ({
    eli5: `${node} has written down “${nameOf(digest)}”, but ${client} never wished for that.`,
    expert: `${node} has executed “${nameOf(digest)}” in the name of ${client}, which never asked for it.`,
  }),
};

export const tooManyTraitors = (node: NodeId, time: Micros, f: number) => ({
  what: `${node} became a traitor too at ${formatSeconds(time)}`,
  needs: `this holds only while at most ${f} of the ${3 * f + 1} replicas ${f === 1 ? "has" : "have"} ever been faulty`,
});
