/** What nodes tell of themselves: to a child, a class in which everybody wants a copy of the teacher's picture book. */
import type { NodeId } from "../../../kernel/behavior.ts";
import type { LogEvents } from "../../../protocols/notes.ts";
import type { Choice } from "../choices.ts";

const source = "Cohen 2003";

const REASONS: Readonly<Record<Choice["why"], readonly [simple: string, expert: string]>> = {
  "in turn": ["whose turn it is", "which is next in turn"],
  "gave most": ["who has given the most pages lately", "which has sent it the most chunks lately"],
  optimistic: ["just to try somebody", "optimistically: at random, whatever it has given"],
  "at random": ["picked by chance", "drawn at random"],
};

export const logEvents = {
  unchoked: (node, { to, why }: Choice) => ({
    eli5: `${node} offers a page to ${to}, ${REASONS[why][0]}.`,
    expert: `${node} unchokes ${to}, ${REASONS[why][1]}.`,
    weight: "detail",
  }),
  unanswered: (node, { to }: { readonly to: NodeId }) => ({
    label: "no answer",
    eli5: `${to} does not answer, so ${node} looks for somebody else.`,
    expert: `${node} has no request from ${to} in time, and chokes it again.`,
    source,
  }),
  stored: (
    node,
    data: { readonly chunk: number; readonly from: NodeId; readonly count: number },
  ) => ({
    label: `has chunk ${data.chunk}`,
    eli5: `${node} gets page ${data.chunk} from ${data.from}.`,
    expert: `${node} stores chunk ${data.chunk} from ${data.from}, and now has ${data.count}.`,
    weight: "detail",
  }),
  released: (node, _: object) => ({
    label: "every chunk is out",
    eli5: `${node} has now copied every page at least once.`,
    expert: `${node} has now uploaded every chunk at least once.`,
    source,
    weight: "turn",
  }),
  completed: (node, _: object) => ({
    label: "has the file",
    eli5: `${node} has the whole book.`,
    expert: `${node} has all chunks.`,
    source,
  }),
} satisfies LogEvents;
