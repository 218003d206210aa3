/** The operations that the user can send. */
import type { OperationSpec } from "#sdk";

/** An insert's value is a letter with an optional position to insert after (`a@2`). A delete's value is a position. */
export const crdtOperations: readonly OperationSpec[] = [
  { f: "increment", label: "increment", arguments: ["key"] },
  { f: "decrement", label: "decrement", arguments: ["key"] },
  { f: "assign", label: "assign", arguments: ["key", "value"] },
  { f: "add", label: "add", arguments: ["key", "value"] },
  { f: "remove", label: "remove", arguments: ["key", "value"] },
  { f: "insert", label: "insert a letter", arguments: ["key", "value"] },
  { f: "delete", label: "delete a letter", arguments: ["key", "value"] },
  { f: "read", label: "read", arguments: ["key"] },
];
