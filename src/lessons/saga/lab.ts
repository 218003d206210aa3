import { SECOND, workloadTraffic, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "Your travel agent books your trip one call at a time: a flight, a hotel, a car. If one says no, what happens to the others?",
    student:
      "An orchestrator books each trip as a [saga](term:saga), where every step commits separately at a different service. If a step fails, [compensating transactions](term:compensating-transaction) can cancel the earlier bookings.",
  },
  mainSetting: { rule: "compensate" },
  traffic: workloadTraffic,
  requests: { "*": ["book"] },
  window: 6 * SECOND,
  stuckAfter: 2 * SECOND,
  metrics: [
    { type: "count", events: ["cancelled"], label: "bookings canceled" },
    { type: "latency" },
  ],
  explanations: [
    {
      settings: { "durable-orchestrator": "on" },
      down: "orchestrator",
      text: {
        five: "Your travel agent writes every call in a notebook. After a nap, the agent picks up in the same place. Your neighbor has a different agent.",
        student:
          "Each client depends on its own orchestrator. The orchestrator logs every step to disk, so it resumes an unfinished saga when it comes back.",
      },
    },
    {
      down: "orchestrator",
      text: {
        five: "Your travel agent isn’t taking notes. An agent who forgets a trip never finishes it or cancels it.",
        student:
          "This orchestrator doesn’t log its progress. A crash makes it forget the current saga, so nobody completes or cancels those bookings.",
      },
    },
    {
      settings: { compensate: "off" },
      text: {
        five: "When a trip falls through, the agent doesn’t cancel anything. Your seat stays booked for a trip you’ll never take.",
        student:
          "Without compensation, the orchestrator just reports a failed step. The earlier steps have already committed, so their bookings stay in place.",
      },
    },
    {
      down: "service",
      text: {
        five: "If nobody picks up after three calls, the agent calls the trip off. The agent keeps calling until everyone has agreed to cancel.",
        student:
          "After three unanswered attempts, the orchestrator starts canceling, beginning with the silent service. It retries each cancellation until it’s confirmed and takes no new trips until then.",
      },
    },
    {
      fault: "network",
      text: {
        five: "The agent can’t tell whether a call got through. To be safe, the agent cancels that booking too and keeps calling until someone answers.",
        student:
          "A service that’s cut off may have made the booking anyway. After three attempts, the orchestrator cancels that step too, retrying until the service confirms.",
      },
    },
    {
      text: {
        five: "Sometimes a company says, “Sorry, sold out.” Then the agent calls the others back and cancels, starting with the last one.",
        student:
          "A service can refuse a booking without any fault. The orchestrator then cancels the earlier steps in reverse order and reports that the trip failed.",
      },
    },
  ],
  suggestions: [
    {
      done: "crash car",
      text: {
        five: "Click car to close the car rental. What do the travel agents do?",
        student: "Crash the car service. What do the orchestrators keep sending it?",
      },
    },
    {
      done: "restart car",
      text: {
        five: "Open the car rental again. What happens to the seats and rooms that were already booked?",
        student:
          "Restart the car service. What happens to the flights and hotels that were already booked?",
      },
    },
    {
      done: "crash o1",
      text: {
        five: "Put agent o1 to sleep in the middle of a trip, then wake it up. Does it remember?",
        student: "Crash o1 in the middle of a trip, then restart it. Where does it pick up?",
      },
    },
    {
      done: "rule compensate off",
      text: {
        five: "Turn off “compensate” and close the car rental again. Who cancels the seats now?",
        student:
          "Turn off “compensate” and crash the car service again. Which bookings are left behind?",
      },
    },
  ],
};
