/** What processes tell of themselves: to a child, friends who write letters and each keep a sheet of three numbers. */
import type { NodeId } from "../../../kernel/behavior.ts";
import type { LogEvents } from "../../../protocols/notes.ts";
import type { Dated, Receipt } from "../protocol.ts";
import { formatVector as print } from "../vector.ts";

const told = ({ event, vector }: Dated) =>
  ({ label: `${event}: ${print(vector)}`, mark: `(${print(vector)})`, weight: "event" }) as const;

export const logEvents = {
  local: (node, { event, vector }: Dated) => ({
    ...told({ event, vector }),
    eli5: `${node} does something: ${event}. Its own number goes up by one, and the sheet says ${print(vector)}.`,
    expert: `${event}, an event of ${node}: VC = (${print(vector)}).`,
    source: "Mattern 1989",
  }),
  sent: (node, { event, vector, to }: Dated & { readonly to: NodeId }) => ({
    ...told({ event, vector }),
    eli5: `${node} writes to ${to} and copies its sheet onto the letter: ${print(vector)}.`,
    expert: `${event}: ${node} sends to ${to} with VC = (${print(vector)}).`,
    source: "Fidge 1988",
  }),
  received: (node, { event, vector, from, stamp, own }: Receipt) => ({
    ...told({ event, vector }),
    eli5: `${node} reads the letter from ${from}: ${print(stamp)} there, ${print(own)} on its own sheet. Now its sheet says ${print(vector)}.`,
    expert: `${event}: ${node} receives (${print(stamp)}) from ${from} at (${print(own)}), and VC = (${print(vector)}).`,
    source: "Mattern 1989",
  }),
  woke: (node, { vector }: Pick<Dated, "vector">) => ({
    eli5: `${node} wakes up, and its sheet says ${print(vector)}.`,
    expert: `${node} restarts from disk with VC = (${print(vector)}).`,
    source: "Fidge 1988 considers no failures",
    weight: "event",
  }),
} satisfies LogEvents;
