/** What hands may ask of replicated data types. */
import type { OperationSpec } from "#sdk";

/** For a text, the value of an insert is a letter and the place after which it is put (`a@2`; at the end without), of a delete a place. */
export const crdtOperations: readonly OperationSpec[] = [
  { f: "increment", label: "count up", arguments: ["key"] },
  { f: "decrement", label: "count down", arguments: ["key"] },
  { f: "assign", label: "assign", arguments: ["key", "value"] },
  { f: "add", label: "add", arguments: ["key", "value"] },
  { f: "remove", label: "remove", arguments: ["key", "value"] },
  { f: "insert", label: "insert a letter", arguments: ["key", "value"] },
  { f: "delete", label: "delete a letter", arguments: ["key", "value"] },
  { f: "read", label: "read", arguments: ["key"] },
];
