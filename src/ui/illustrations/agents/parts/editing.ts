/** The rules of a blackboard that two agents edit. Each one copies the whole menu, translates its dish, and saves it all. */

export interface Sheet {
  readonly version: number;
  /** The agents whose translations are on this sheet. */
  readonly authors: readonly string[];
}

export interface Desk {
  readonly board: Sheet;
  readonly copies: Readonly<Record<string, Sheet | undefined>>;
  readonly checksVersions: boolean;
  /** The agent whose work the latest move erased, and the one whose save it rejected. */
  readonly erased?: string | undefined;
  readonly rejected?: string | undefined;
}

export const START: Desk = {
  board: { version: 1, authors: [] },
  copies: {},
  checksVersions: false,
};

export function copy({ board, copies, checksVersions }: Desk, agent: string): Desk {
  const edited = { ...board, authors: [...new Set([...board.authors, agent])] };
  return { board, checksVersions, copies: { ...copies, [agent]: edited } };
}

export function save({ board, copies, checksVersions }: Desk, agent: string): Desk {
  const { version, authors } = copies[agent]!;
  const rest = { checksVersions, copies: { ...copies, [agent]: undefined } };
  if (checksVersions && version !== board.version) return { ...rest, board, rejected: agent };
  return {
    ...rest,
    board: { version: board.version + 1, authors },
    erased: board.authors.find((id) => !authors.includes(id)),
  };
}
