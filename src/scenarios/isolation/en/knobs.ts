import type { Parameter } from "../../../kernel/settings.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "isolation",
    label: "Isolation level",
    help: "How much transactions that run at the same time may see of each other.",
    values: [
      {
        value: "serializable",
        label: "Serializable",
        help: "As if one transaction had come after another.",
      },
      {
        value: "snapshot-isolation",
        label: "Snapshot",
        help: "Each transaction sees the data as they were when it began.",
      },
      {
        value: "read-committed",
        label: "Read committed",
        help: "Each statement sees what has been committed so far.",
      },
      {
        value: "read-uncommitted",
        label: "Read uncommitted",
        help: "Each statement also sees what others have written and not committed.",
      },
    ],
    atStart: true,
  },
  {
    id: "data",
    label: "Data model",
    help: "A relational store with transactions, or a document store that compares and replaces one document at a time.",
    values: [
      { value: "rows", label: "Rows", help: "A relational store, with the isolation above." },
      { value: "documents", label: "Documents", help: "Each doctor has a document." },
      { value: "document", label: "One document", help: "Both doctors stand in one document." },
    ],
    atStart: true,
  },
  {
    id: "clients",
    label: "Clients",
    help: "Two doctors, or a tester that plays two transactions in every order.",
    values: [
      { value: "doctors", label: "Doctors" },
      { value: "sign-off", label: "All interleavings: sign off", help: "Both doctors sign off." },
      { value: "admit", label: "All interleavings: admit", help: "Both admit a patient." },
    ],
    atStart: true,
  },
];
