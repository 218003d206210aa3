import { equal, canonicalString } from "../value.ts";
import type { Model } from "./model.ts";

/** Models a read/write register that starts at nil. */
export const register: Model<unknown> = {
  id: "register",
  title: "Register",
  help: "One value per key: read and write; initially nil.",
  functions: ["read", "write"],
  initial: null,
  partition: "by key",
  step(state, op) {
    if (op.f === "write") return [op.input ?? null];
    return op.outcome === "unknown" || equal(op.output ?? null, state) ? [state] : [];
  },
  fingerprint: canonicalString,
  readsOnly: (op) => op.f === "read",
  stateAfter: (op) => (op.f === "write" ? op.input : op.output) ?? null,
  isSource: (op, read) =>
    op.f === "write" && read.f === "read" && equal(op.input, read.output ?? null),
  pruningHints: {
    needs: (op) => (op.f === "read" ? canonicalString(op.output ?? null) : null),
    makes: (op) => (op.f === "write" ? canonicalString(op.input ?? null) : null),
  },
};
