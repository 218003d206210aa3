/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "sharing",
    label: "Peer uploads",
    help: "Whether peers pass chunks on, or only the server uploads.",
    values: [
      { value: "on", label: "On" },
      { value: "off", label: "Off" },
    ],
  },
  {
    id: "peers",
    label: "Peers",
    help: "How many want the file. From 30 on, each has twelve neighbours.",
    atStart: true,
    values: [
      { value: "4", label: "4" },
      { value: "10", label: "10" },
      ...["30", "100", "300"].map((value) => ({ value, label: value, costly: true as const })),
    ],
  },
  {
    id: "chunks",
    label: "File size",
    help: "A peer uploads the small file in 8 s, and a large one in 60 s, which stand for an hour.",
    atStart: true,
    values: [
      { value: "8", label: "Small, 8 chunks" },
      { value: "100", label: "Large, 100 chunks" },
      { value: "200", label: "Large, 200 chunks", costly: true },
    ],
  },
  {
    id: "uplink",
    label: "Server upload speed",
    help: "How fast the server uploads, compared with one peer.",
    atStart: true,
    values: [
      { value: "1", label: "1×" },
      { value: "10", label: "10×" },
    ],
  },
  {
    id: "riders",
    label: "Free riders",
    help: "Peers that download and never upload.",
    atStart: true,
    values: [
      { value: "none", label: "None" },
      { value: "some", label: "1 in 4" },
    ],
  },
];
