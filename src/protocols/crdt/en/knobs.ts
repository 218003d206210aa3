/** What a learner may set, and what that does. */
import type { Parameter, ParameterValue } from "../../../kernel/settings.ts";
import type { ObjectType, Schema } from "../objects.ts";
import { OBJECT, OP_BASED, SPREAD, STATE_BASED } from "../state.ts";

/** What is said of each type where one is chosen. */
const TYPES: Readonly<Record<ObjectType, Required<Pick<ParameterValue, "label" | "help">>>> = {
  "g-counter": {
    label: "Grow-only counter",
    help: "G-counter: everybody counts its own, and the sum is shown.",
  },
  "pn-counter": {
    label: "Up/down counter",
    help: "PN-counter: two counters that grow, and their difference is shown.",
  },
  "lww-register": {
    label: "Register",
    help: "LWW-register: one value, and the last assignment wins.",
  },
  "or-set": {
    label: "Set",
    help: "OR-set: add and remove; an add of which a remove did not know wins.",
  },
  rga: {
    label: "Text",
    help: "RGA: letters, each put behind another one; deleted ones leave a tombstone.",
  },
};

/** The choice of the object that clients work on, in the order of the schema. */
export function objectParameter(schema: Schema): Parameter {
  return {
    id: OBJECT,
    label: "Data type",
    help: "The object that clients work on and replicas show; the others stay as they are.",
    values: Object.entries(schema).map(([value, type]) => ({ value, ...TYPES[type] })),
  };
}

export const spreadParameter: Parameter = {
  id: SPREAD,
  label: "Replication",
  help: "What replicas send to each other.",
  values: [
    {
      value: STATE_BASED,
      label: "State-based",
      help: "All that they hold, now and then; the receiver merges.",
    },
    {
      value: OP_BASED,
      label: "Operation-based",
      help: "Each operation, at once; it takes effect once, after its causes.",
    },
  ],
};
