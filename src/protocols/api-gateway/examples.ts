/** Pictures of examples, which take no facts from the run. */
import { fixedPicture } from "#sdk";

export interface Doors {
  /** The opening card shows the problem without the puzzle's guard and buttons. */
  readonly hasGuard: boolean;
}

const doors = (id: string, facts: Doors) =>
  fixedPicture(id, { name: "api-gateway/doors", title: "Who gets into the theater?" }, facts);

export const examples = [
  doors("unguarded", { hasGuard: false }),
  doors("doors", { hasGuard: true }),
  fixedPicture("tls", { name: "api-gateway/tls", title: "Can Eve steal a real key?" }),
  fixedPicture("permission", { name: "api-gateway/permission", title: "Who checks what?" }),
  fixedPicture("spend", { name: "api-gateway/spend", title: "One minute with a new bucket" }),
  fixedPicture("sliding", { name: "api-gateway/sliding", title: "A log with a limit of 3" }),
  fixedPicture("shared-counter", {
    name: "api-gateway/shared-counter",
    title: "Two doors, one counter",
  }),
];
