/** What replicas tell of themselves. For a child, they are friends who each keep a copy of one wish list, and one of them is the caller. */
import type { NodeId } from "../../../kernel/behavior.ts";
import type { LogEvents } from "../../notes.ts";
import type { Signature } from "../messages.ts";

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
