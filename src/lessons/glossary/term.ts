/** Re-exports the term type. It is declared in the SDK so that lessons can import it. */
export type { Term } from "../../sdk/teaching/term.ts";
