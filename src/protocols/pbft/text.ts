/** The text that this protocol shows to learners. */
import { formatSeconds, type LogEvents, type Micros, type NodeId } from "#sdk";
import { nameOf, type Signature } from "./messages.ts";

// What replicas tell of themselves. For a child, they are friends who each keep a copy of one wish list, and one of them is the caller.

interface Numbered {
  readonly seq: number;
  readonly request: string;
}

interface Prepared extends Numbered {
  readonly digest: string;
  readonly view: number;
}

interface Executed extends Numbered {
  readonly digest: string;
  /** The client’s, if it is genuine; the null request has none. */
  readonly signature: Signature | null;
}

interface Entered {
  readonly view: number;
  readonly primary: NodeId;
  readonly kept: readonly string[];
}

const paper = (section: string) => `Castro & Liskov 1999 §${section}`;

export const logEvents = {
  assigned: (node, { seq, request }: Numbered) => ({
    eli5: `${node} calls: “Line ${seq} is ${request}!”`,
    expert: `The primary ${node} gives “${request}” the sequence number ${seq}.`,
    source: paper("4.2"),
  }),
  prepared: (node, { seq, request }: Prepared) => ({
    eli5: `${node} writes “${request}” on line ${seq}, in pencil.`,
    expert: `${node} has prepared “${request}” as #${seq}, and sends its commit.`,
    source: paper("4.2"),
    weight: "detail",
  }),
  executed: (node, { seq, request }: Executed) => ({
    eli5: `${node} writes “${request}” on line ${seq}, in ink.`,
    expert: `${node} executes “${request}” as #${seq}.`,
    source: paper("4.2"),
  }),
  forged: (
    node,
    data: { readonly request: string; readonly client: NodeId; readonly from: NodeId },
  ) => ({
    eli5: `${node} looks at the wish “${data.request}”. That is not ${data.client}’s signature!`,
    expert: `${node} refuses the pre-prepare of ${data.from}: ${data.client} has not signed “${data.request}”.`,
    source: paper("4.2"),
  }),
  refused: (node, { what, from }: { readonly what: string; readonly from: NodeId }) => ({
    eli5: `${node} checks what ${from} shows it, and does not believe it.`,
    expert: `${node} refuses the ${what} message of ${from}: it does not prove what it claims.`,
    source: paper("4.4"),
  }),
  timeout: (node, { view }: { readonly view: number }) => ({
    eli5: `${node} has waited long enough: “We need a new caller!”`,
    expert: `The timer of ${node} has run out. It leaves its view and asks for view ${view}.`,
    source: paper("4.4"),
    weight: "turn",
  }),
  joined: (node, { view }: { readonly view: number }) => ({
    eli5: `So many want a new caller that ${node} goes along.`,
    expert: `f + 1 replicas have left the view of ${node}, so it asks for view ${view} too.`,
    source: paper("4.5.2"),
  }),
  entered: (node, { view, primary, kept }: Entered) => ({
    label: "new view",
    eli5:
      node === primary
        ? `${node} is the new caller.`
        : `${node} listens to ${primary} from now on.`,
    expert: `${node} enters view ${view}, whose primary is ${primary}. Carried over: ${kept.join(", ") || "nothing"}.`,
    source: paper("4.4"),
    weight: node === primary ? "turn" : "event",
  }),
  stable: (node, { seq }: { readonly seq: number }) => ({
    label: "stable checkpoint",
    eli5: `Enough friends have signed the list up to line ${seq}. ${node} throws the old lines away.`,
    expert: `Checkpoint ${seq} is stable at ${node}, which discards its log up to there.`,
    source: paper("4.3"),
  }),
  transferred: (node, { seq }: { readonly seq: number }) => ({
    label: "state transfer",
    eli5: `${node} has missed some lines, and copies the signed list up to line ${seq}.`,
    expert: `${node} was behind and takes the state of the stable checkpoint ${seq}.`,
    source: paper("4.3"),
    weight: "turn",
  }),
} satisfies LogEvents;

// The promises’ cards, and what is said when one is broken.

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

export const tooManyByzantine = (node: NodeId, time: Micros, f: number, n: number) => ({
  what: `${node} became a traitor too at ${formatSeconds(time)}`,
  needs: `this holds only while at most ${f} of the ${n} replicas ${f === 1 ? "has" : "have"} ever been faulty`,
});

/** What the inspector’s rows are for. */
export const help = {
  view: "The primary of view v is the replica with the number v mod n.",
  x: "The replicated register, after all that it has executed.",
  executed: "The last sequence number that it has executed.",
  "stable checkpoint":
    "A quorum of replicas has signed the state up to here. The log begins after it.",
  "water marks": "It takes part only in these sequence numbers.",
  certificates: "What it can prove to have been prepared. It shows them in a view change.",
  "waits for": "Requests that it has received and not executed. The timer runs for the first.",
  requests: "How many it has made. Replicas execute each number once.",
  replies: "What each replica has replied to the latest request. It takes f + 1 that match.",
};
