import type { LabGuide } from "#sdk";

/** The lab's explanations of a client's crash and cut links, which are the same in 2PC and 3PC. */
export const clientFaults: LabGuide["explanations"] = [
  {
    cut: ["client", "coordinator"],
    text: {
      five: "A kid who can’t call Penny can’t book a party. Penny still finishes any booking that she already started.",
      student:
        "A client that can’t reach the coordinator can’t start a booking or hear its result. A transaction that already started finishes without the client.",
      expert:
        "The client has no vote, so its absence blocks no one. Its timeout leaves the outcome unknown, not aborted.",
    },
  },
  {
    cut: ["client", "participant"],
    text: {
      five: "That line is only for asking a shop if a day is free. Parties get booked through Penny.",
      student:
        "Clients contact a participant only to read. Bookings go through the coordinator, so they don’t need this link.",
      expert:
        "A read goes to one participant, outside the commit protocol. No vote or decision crosses this link.",
    },
  },
  {
    down: "client",
    text: {
      five: "A sleeping kid can’t ask for a party. Penny still finishes any booking that she already started.",
      student:
        "The coordinator runs the transaction, so a booking that already started finishes even if its client crashes. The client just doesn’t hear the result.",
      expert:
        "The client has no vote and holds no locks, so its crash blocks no one. Its last request may have committed or aborted.",
    },
  },
];
