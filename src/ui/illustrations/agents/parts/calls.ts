/** The rules of the puzzle in which the learner is an agent's model, and knows only what its tool calls return. */

export const MAX_CALLS = 4;
export const TOOLS = [
  { name: "Dictionary", emblem: "blue-book" },
  { name: "Pantry", emblem: "jar" },
  { name: "Recipes", emblem: "cook" },
] as const;

export type Tool = (typeof TOOLS)[number]["name"];

export interface Result {
  readonly tool: Tool;
  /** What the model asked the tool about. */
  readonly query: string;
  readonly text: string;
  readonly isError: boolean;
}

const FINDINGS: Readonly<Record<Tool, string>> = {
  Dictionary: "“Ropa vieja” is beef stew.",
  Pantry: "The house sauce has peanuts.",
  Recipes: "It’s made with the house sauce.",
};

/** Returns each call's result. The model can't ask the pantry about a jar until a recipe has named one. */
export const resultsOf = (calls: readonly Tool[]): Result[] =>
  calls.map((tool, i) => {
    const isError = tool === "Pantry" && !calls.slice(0, i).includes("Recipes");
    const query = isError ? "?" : tool === "Pantry" ? "“house sauce”" : "“ropa vieja”";
    return { tool, query, text: isError ? "Error. Which ingredient?" : FINDINGS[tool], isError };
  });

/** Returns what the model writes on the menu, and what Alice says about it. The model guesses whatever it didn't look up. */
export function answerAfter(calls: readonly Tool[]) {
  const results = resultsOf(calls);
  const knows = (source: Tool) => results.some(({ tool, isError }) => tool === source && !isError);
  const [hasName, hasWarning] = [knows("Dictionary"), knows("Pantry")];
  return {
    line: `${hasName ? "Beef stew" : "Old clothes"}, ${hasWarning ? "with peanuts" : "no allergens"}`,
    remark: !hasName
      ? "I don’t serve laundry!"
      : hasWarning
        ? "Perfect. Print it!"
        : "Did you check every jar?",
    isRight: hasName && hasWarning,
  };
}
