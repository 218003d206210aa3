/** Works out a what-if in which two agents each translate one dish of a shared menu. */
import { figureMetric, type Illustration, type NodeId } from "#sdk";
import { dishAt, type Dish } from "./menu.ts";

interface Board {
  readonly version: number;
  /** The agents whose translations are on the board. */
  readonly authors: readonly NodeId[];
}

/** An attempt to save an edited copy, and the board after it. */
export interface Save extends Board {
  readonly agent: NodeId;
  readonly basedOn: number;
  readonly isRejected: boolean;
  /** The agents whose translations this save erased. */
  readonly erased: readonly NodeId[];
}

export interface Blackboard {
  readonly dishes: readonly (Dish & { readonly agent: NodeId })[];
  readonly saves: readonly Save[];
  readonly checksVersions: boolean;
}

function savesOf(checksVersions: boolean): Save[] {
  function save(agent: NodeId, copy: Board, board: Board): Save {
    const isRejected = checksVersions && copy.version !== board.version;
    const authors = isRejected ? board.authors : [...copy.authors, agent];
    const version = isRejected ? board.version : board.version + 1;
    const erased = board.authors.filter((id) => !authors.includes(id));
    return { agent, basedOn: copy.version, isRejected, authors, version, erased };
  }
  const original: Board = { version: 1, authors: [] };
  const first = save("a1", original, original);
  const second = save("b1", original, first);
  return second.isRejected ? [first, second, save("b1", second, second)] : [first, second];
}

const blackboardOf = (id: string, title: string, checksVersions: boolean) =>
  figureMetric(id, (): Illustration<Blackboard> => ({
    type: "illustration",
    name: "agents/blackboard",
    title,
    facts: {
      dishes: [
        { ...dishAt(12), agent: "a1" },
        { ...dishAt(9), agent: "b1" },
      ],
      saves: savesOf(checksVersions),
      checksVersions,
    },
  }));

export const blackboards = [
  blackboardOf("blackboard", "What if two agents share one menu?", false),
  blackboardOf("versions", "What if the blackboard checks versions?", true),
];
